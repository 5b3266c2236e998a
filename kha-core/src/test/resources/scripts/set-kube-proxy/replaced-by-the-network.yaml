use: ordinary
answers:
  as_master -n kube-system get daemonset kube-proxy *:
calls: [as_master * get daemonset *]
