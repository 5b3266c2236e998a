cluster: {kubernetes: 1.19.16, runtime: docker}
given: {m1: {units: {kha-etcd.service: enabled active}}}
expect:
  refused: {where: m1, what: "etcd runs as the unit kha-etcd.service, but the definition asks for a container", remedy: "Etcd.external().unit()"}
