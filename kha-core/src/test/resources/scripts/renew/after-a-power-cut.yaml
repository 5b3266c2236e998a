# An empty certificate comes back together with its key. A file that kubeadm had written whole stays.
use: expired
arguments: [at-once, '', kubeadm, certs, renew]
files:
  /etc/kubernetes/pki/apiserver.crt: ''
  /etc/kubernetes/pki/apiserver.key: {mode: 600, text: new}
  /var/lib/kha/before-kubeadm/etc/kubernetes/pki/apiserver.crt: old
  /var/lib/kha/before-kubeadm/etc/kubernetes/pki/apiserver.key: {mode: 600, text: old}
  /var/lib/kha/before-kubeadm/etc/kubernetes/admin.conf: {mode: 600, text: older}
calls: [..., systemctl try-restart kubelet]
after:
  /etc/kubernetes/pki/apiserver.*: old
  /var/lib/kha/before-kubeadm*: null
