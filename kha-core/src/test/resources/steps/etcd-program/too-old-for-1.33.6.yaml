cluster: {kubernetes: 1.33.6}
given: {m1: {units: {etcd.service: masked inactive}, packages: {etcd-client: 3.5.16-4, etcd-server: 3.5.16-4}}}
expect:
  refused: {where: m1, what: "etcd 3.5.16-4 is too old for Kubernetes 1.33.6, which needs 3.5.24 or later", remedy: provide a newer etcd}
