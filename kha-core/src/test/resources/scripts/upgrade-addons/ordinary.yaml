use: addons
using: [addons, rolled-around]
arguments: [v1.36.2, 5, kha]
answers:
  kubeadm init phase addon coredns --print-manifest --config /run/kha-stored.yaml: echo roles
  as_master auth reconcile -f -: |
    [ -z "$input" ] || printf %s "$input" >/state/rights
calls: [..., system patch daemonset *, ..., system rollout status daemonset/kube-proxy *, ..., system set image deployment/coredns *, ..., system rollout status deployment/coredns *]
after:
  /state/kube-proxy: r.example.org/kube-proxy:v1.36.2
  /state/patch: {has: '"minReadySeconds": 5'}
  /state/coredns: r.example.org/coredns:v1.13.1
  /state/rights: roles
  /run/kha-stored.yaml: {}
