# A removed file stays away, and no later change of settings can roll back to a kubeconfig without the new CA.
use: trust-both
arguments: ['', admin.conf]
files:
  /var/lib/kha/before-kubeadm/for-settings/: ''
  /var/lib/kha/before-kubeadm/etc/kubernetes/admin.conf: older
  /var/lib/kha/before-kubeadm/etc/kubernetes/manifests/kube-vip.yaml: old
calls: []
after:
  /etc/kubernetes/admin.conf: "certificate-authority-data: Ym90aAo=\nclient: old"
  /var/lib/kha/before-kubeadm*: null
