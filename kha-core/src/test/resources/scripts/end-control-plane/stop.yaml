# There is no etcd to end.
use: control-plane
arguments: [stop, kube-scheduler, kube-apiserver, etcd]
answers:
  systemctl stop kubelet: ': >/state/kubelet-stopped'
  systemctl start kubelet: rm -f /state/kubelet-stopped
calls: [systemctl stop kubelet, kill kube-scheduler, kill kube-apiserver]
after: {/state/kubelet-stopped: ''}
