use: api
restarting: m1
arguments: [/etc/kubernetes/admin.conf, /etc/kubernetes/manifests/kube-apiserver.yaml]
files:
  /etc/kubernetes/admin.conf: {mode: 600, text: ''}
  /etc/kubernetes/manifests/: {}
  /var/lib/kha/before-kubeadm/etc/kubernetes/admin.conf: {mode: 600, text: old}
  /var/lib/kha/before-kubeadm/etc/kubernetes/manifests/kube-apiserver.yaml: {mode: 600, text: pod}
answers:
  systemctl try-restart kubelet:
  as_master get --raw /readyz: '[ -e /tmp/ready ]'
meanwhile: ': >/tmp/ready'
calls: [systemctl try-restart kubelet, as_master get --raw /readyz]
after:
  /etc/kubernetes/admin.conf: old
  /etc/kubernetes/manifests/kube-apiserver.yaml: {mode: 600, text: pod}
