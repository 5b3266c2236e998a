use: control-plane
arguments: [kube-scheduler, kube-controller-manager]
helpers: |
  function /proc/4711/exe { echo 'Kubernetes v1.35.6'; }
answers:
  systemctl show --value -p MainPID kubelet: echo 4711
  kubelet --version: echo 'Kubernetes v1.36.2'
  systemctl stop kubelet: ': >/state/kubelet-stopped'
  systemctl start kubelet: rm -f /state/kubelet-stopped
calls: [systemctl show *, kubelet --version, systemctl stop kubelet, kill kube-scheduler, kill kube-controller-manager, kill kube-apiserver, systemctl start kubelet]
