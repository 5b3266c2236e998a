command: [sh, -c, {template: etcd-ask}, etcd-ask]
arguments: [containerd, '', v1.36.2, copies, etcd, --a=b]
answers:
  kubeadm version -o short: echo v1.36.2
  kubeadm config images list * --image-repository copies: echo copies/etcd:3.6.8-0
  ctr -n k8s.io images ls -q name==docker.io/copies/etcd:3.6.8-0: echo there
  ctr -n k8s.io run *: echo asked
calls: [..., ctr -n k8s.io run --rm docker.io/copies/etcd:3.6.8-0 kha-flags-* etcd --a=b --data-dir=/dev/null]
output: asked
