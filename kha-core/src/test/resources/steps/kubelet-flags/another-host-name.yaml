given: {m1: {sysctls: {kernel.hostname: Box}}}
cluster: {kubernetes: 1.7.0, runtime: docker}
expect:
  refused: {where: m1, what: "the host name is box, and kubeadm 1.7.0 names nodes after their hosts", remedy: hostnamectl set-hostname m1}
