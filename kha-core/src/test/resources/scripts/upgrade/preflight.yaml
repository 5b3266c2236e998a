use: master
answers:
  kubeadm upgrade apply *: "echo '  [ERROR CoreDNSUnsupportedPlugins]: CoreDNS cannot migrate [grpc]' >&2; exit 1"
reliable: {'*': it fails anyway}
calls: [..., kubeadm upgrade apply *]
exit: 1
output: ['CoreDNS cannot migrate [grpc]', '`kubeadm: {ignorePreflight: ["CoreDNSUnsupportedPlugins"]}`']
after: {/var/lib/kha/*: {}}
