cluster: {kubernetes: 1.23.17, runtime: docker}
given: {m1: {containers: {kha-etcd: {running: true, labels: {io.kha.image: "registry.3.5/etcd:latest"}}}}}
expect:
  refused: {where: m1, what: "The new tag must show the same or the next minor version", remedy: whose tag has the same or the next minor version}
