cluster: {kubernetes: 1.22.17, runtime: docker}
given:
  m1:
    files: {/var/lib/docker/containers: folder, /var/lib/etcd/member: folder}
expect:
  refused: {where: m1, what: cannot see the containers, remedy: install Docker again}
