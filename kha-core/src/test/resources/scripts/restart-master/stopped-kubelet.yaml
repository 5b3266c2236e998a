# Nothing tells which version has started the pods.
use: patch-release
answers:
  systemctl show --value -p MainPID kubelet: echo 0
calls: [systemctl show *, systemctl stop kubelet, ..., kill kube-apiserver, systemctl start kubelet]
