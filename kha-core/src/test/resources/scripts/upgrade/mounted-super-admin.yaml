# A static pod mounts the file that kubeadm writes.
use: master
files:
  /etc/kubernetes/manifests/vip.yaml: "  - hostPath:\n      path: /etc/kubernetes/super-admin.conf\n"
calls: [kubeadm version -o short, ...]
after: {/var/lib/kubelet/config.yaml: new, /etc/kubernetes/super-admin.conf: key}
