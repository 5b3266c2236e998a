# This kubelet would ignore the change.
use: mirror-pod
answers:
  kubelet --version: echo Kubernetes v1.37.0
calls: [kubeadm version -o short, as_admin get pods *, kubeadm upgrade node, kubelet --version]
