# The kubelet cannot end etcd under an apiserver that still takes requests.
use: only-master
using: quorum
functions: |
  other_masters=yes
answers:
  systemctl stop kubelet: ': >/state/kubelet-stopped'
  systemctl start kubelet: rm -f /state/kubelet-stopped
calls: [kubeadm version -o short, kubeadm upgrade node, systemctl stop kubelet, kill kube-apiserver, kill etcd, systemctl start kubelet]
