use: worker-waits
answers:
  kubeadm join: echo 'error execution phase kubelet-start' >&2; exit 3
reliable: {'*': it fails anyway}
calls: [kubeadm join]
exit: 3
output: error execution phase
