use: ordinary
arguments: [root, "# kha's hardening"]
files:
  /etc/kubernetes/manifests/etcd.yaml:
    mode: 600
    text: "metadata: {}\nspec:\n  securityContext: # kha's hardening\n    runAsUser: 998 # kha's hardening\n    - --key-file=/etc/kubernetes/key\n"
calls: [id -u root, getent group root, 'stat -c %u /proc/*', kill kube-apiserver, 'stat -c %u /proc/*', 'stat -c %u /proc/*']
after: {/etc/kubernetes/manifests/etcd.yaml: "metadata: {}\nspec:\n    - --key-file=/etc/kubernetes/key\n"}
