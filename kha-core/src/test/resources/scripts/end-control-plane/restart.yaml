# An apiserver that does not end by itself is killed.
use: stop
arguments: [restart, kube-apiserver]
start: |
  finish kube-apiserver
  stubborn=yes static_pods
calls: [systemctl stop kubelet, kill kube-apiserver, kill -KILL kube-apiserver, systemctl start kubelet]
