# Nothing waits for the apiserver once kubeadm has failed.
use: ordinary
answers:
  kubeadm join: |
    finish kubeadm
    echo '[kubelet-start] Starting the kubelet'
    echo 'error execution phase kubelet-start' >&2
    exit 3
reliable: {'*': it fails anyway}
calls: [kubeadm join]
exit: 3
output: error execution phase
