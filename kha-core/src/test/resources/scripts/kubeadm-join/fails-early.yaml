# Nothing waits for the apiserver once kubeadm has failed.
use: ordinary
answers:
  kubeadm join: |
    (_pause 0.5; echo '[kubelet-start] Starting the kubelet'; echo 'error execution phase kubelet-start') &
    exit 3
reliable: {'*': it fails anyway}
calls: [kubeadm join]
exit: 3
output: error execution phase
