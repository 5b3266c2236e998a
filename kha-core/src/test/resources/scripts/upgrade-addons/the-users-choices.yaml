# CoreDNS is later than kubeadm's, and its rollout is paused. kube-proxy's pods are the user's to replace, also while a node is away.
use: ordinary
files: {/state/coredns: r.example.org/coredns:v1.14.0}
answers:
  as_master get nodes --no-headers: echo w1 NotReady
  system get deployment/coredns -o jsonpath=by=*: printf by=true
  system get daemonset/kube-proxy -o jsonpath=by=*: printf by=OnDelete,2
calls: [..., as_master get nodes *, system get daemonset/kube-proxy *, system get deployment/coredns *, ..., system get deployment/coredns -o jsonpath=by=*]
after: {/state/kube-proxy: r.example.org/kube-proxy:v1.36.2, /state/patch: {}, /run/kha-stored.yaml: {}}
