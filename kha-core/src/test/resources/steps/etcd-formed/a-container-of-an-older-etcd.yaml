cluster: {kubernetes: 1.19.16, runtime: docker}
given:
  m1:
    commands: {"docker exec -e ETCDCTL_API=3 kha-etcd etcdctl *": healthy}
    containers: {kha-etcd: {running: true, labels: {io.kha.image: "quay.io/coreos/etcd:v3.5.24"}}}
expect:
  refused: {where: m1, what: "etcd runs with the image quay.io/coreos/etcd:v3.5.24, but the definition asks for quay.io/coreos/etcd:v3.4.37", remedy: keep the current image}
