command: [sh, -c, {template: etcd-ask}, etcd-ask]
arguments: [containerd, '', v1.36.2, '', etcd, '--a=b c']
answers:
  kubeadm version -o short: echo v1.36.2
  kubeadm config images list --kubernetes-version v1.36.2: printf 'registry.k8s.io/%s\n' pause:3.10 etcd:3.6.8-0
  ctr -n k8s.io images ls -q name==registry.k8s.io/etcd:3.6.8-0: echo there
  ctr -n k8s.io run *: |
    echo 'flag provided but not defined: -a' >&2; exit 2
calls: [..., "ctr -n k8s.io run --rm registry.k8s.io/etcd:3.6.8-0 kha-flags-* etcd '--a=b c' --data-dir=/dev/null"]
output: 'flag provided but not defined: -a'
