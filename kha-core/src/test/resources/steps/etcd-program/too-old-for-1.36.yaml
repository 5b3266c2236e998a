given: {m1: {packages: {etcd-client: 3.5.16-4, etcd-server: 3.5.16-4}}}
expect:
  refused: {where: m1, what: etcd 3.5.16-4 is too old for Kubernetes 1.36.2, remedy: provide a newer etcd}
