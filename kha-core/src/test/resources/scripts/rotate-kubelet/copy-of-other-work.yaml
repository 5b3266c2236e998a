# No later change of settings can roll back to a kubeconfig without the new CA.
use: trust-new
files:
  /var/lib/kha/before-kubeadm/for-settings/: ''
  /var/lib/kha/before-kubeadm/etc/kubernetes/kubelet.conf: older
calls: [systemctl restart kubelet, ...]
after:
  /etc/kubernetes/kubelet.conf: {has: b2xkCm5ldwo=}
  /var/lib/kha/before-kubeadm*: null
  /state/kubelet: {}
