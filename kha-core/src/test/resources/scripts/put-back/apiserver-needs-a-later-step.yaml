use: master
answers:
  as_master get --raw /readyz: echo etcd failed; exit 1
calls: [systemctl try-restart kubelet, as_master get --raw /readyz]
output: 'the apiserver is not ready yet: etcd failed'
after:
  /etc/kubernetes/admin.conf: old
  /etc/kubernetes/manifests/kube-apiserver.yaml: {mode: 600, text: pod}
