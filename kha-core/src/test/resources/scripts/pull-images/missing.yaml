use: containerd
answers:
  kubeadm config images pull *: echo 'not found' >&2; exit 1
calls: [kubeadm config images list *, ..., kubeadm config images pull *]
exit: 1
output: 'r.example.org/coredns:v1.13.1 cannot be pulled, so nothing restarts: not found'
after: {/run/kha-settings.yaml: {}}
