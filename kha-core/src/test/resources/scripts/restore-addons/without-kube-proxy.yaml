use: ordinary
files:
  /state/kubeadm-config: "dns: {}\nkind: ClusterConfiguration\nproxy:\n  disabled: true\n"
  /state/kube-proxy: null
  /state/coredns: former.example.org/coredns:v1.13.1
calls: [..., system get daemonset/kube-proxy *, system get deployment/coredns *, ..., system set image deployment/coredns *, system patch deployment *]
after:
  /state/uploaded: "kind: \"ClusterConfiguration\"\nproxy: {disabled: true}"
  /state/coredns: r.example.org/coredns:v1.13.1
  /state/labels: {}
  /run/kha-*.yaml: {}
