use: addons
arguments: [coredns, Service]
answers:
  kubeadm init phase addon coredns --help: echo '  --config'
  kubeadm init phase addon coredns --config *:
calls: [kubeadm init phase addon coredns --help, kubeadm init phase addon coredns --config *]
after: {/run/kha-settings.yaml: {}}
