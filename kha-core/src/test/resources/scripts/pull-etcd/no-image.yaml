use: containerd
answers:
  kubeadm config images pull *: echo 'not found' >&2; exit 1
calls: [..., kubeadm config images pull *, ...]
exit: 1
output: 'r.example.org/etcd:3.6.8-0 cannot be pulled: not found'
