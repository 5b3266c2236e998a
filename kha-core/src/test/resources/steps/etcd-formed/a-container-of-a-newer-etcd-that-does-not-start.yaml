# Docker calls it running between its attempts. The step etcd/configured gives it the former image.
cluster: {kubernetes: 1.19.16, runtime: docker}
given:
  m1:
    files: {/var/lib/etcd/member: folder}
    commands: {"docker exec -e ETCDCTL_API=3 kha-etcd etcdctl *": {exit: 1, err: Container is restarting}}
    containers: {kha-etcd: {running: true, labels: {io.kha.image: "quay.io/coreos/etcd:v3.5.24"}}}
expect: satisfied
