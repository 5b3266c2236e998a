# kubeadm's own error ends the join.
use: ordinary
answers:
  kubeadm join: |
    echo '[kubelet-start] Starting the kubelet'
    for _ in {1..1000}; do now; ((now > 60)) || _pause 0.01; done; _pause 0.5
    echo 'error execution phase kubelet-wait-bootstrap' >&2
    exit 3
  as_master get --raw /readyz: echo refused >&2; exit 1
reliable: {'*': it fails anyway}
calls: [kubeadm join, as_master get --raw /readyz]
exit: 3
output: 'the apiserver is not ready yet: refused*error execution phase'
