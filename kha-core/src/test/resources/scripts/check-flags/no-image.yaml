use: ordinary
answers:
  kubeadm config images pull *: echo 'not found' >&2; exit 1
calls: [ctr -n k8s.io images ls *, kubeadm config images pull *, ...]
exit: 1
output: 'registry.k8s.io/kube-apiserver:v1.25.16 cannot be pulled: not found'
