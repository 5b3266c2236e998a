# The files that were removed since that copy was made stay away.
use: expired
arguments: [at-once, '', kubeadm, certs, renew]
files:
  /var/lib/kha/before-kubeadm/etc/kubernetes/super-admin.conf: old
  /var/lib/kha/before-kubeadm/etc/kubernetes/manifests/kube-vip.yaml: old
  /var/lib/kha/before-kubeadm/etc/kubernetes/pki/apiserver.crt: older
calls: [..., systemctl try-restart kubelet]
after:
  /var/lib/kha/before-kubeadm*: null
