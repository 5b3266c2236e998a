use: ordinary
answers:
  as_master -n kube-system get deployment coredns *:
calls: [as_master * get deployment *]
