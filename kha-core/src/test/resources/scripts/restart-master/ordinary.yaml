use: control-plane
arguments: [kube-scheduler, kube-controller-manager]
answers:
  systemctl stop kubelet: ': >/state/kubelet-stopped'
  systemctl start kubelet: rm -f /state/kubelet-stopped
calls: [systemctl stop kubelet, kill kube-scheduler, kill kube-controller-manager, kill kube-apiserver, systemctl start kubelet]
