cluster: {kubernetes: 1.19.16, runtime: docker}
done: [m1]
but:
  m1:
    containers: {kha-etcd: {labels: {io.kha.members: "m1=https://10.0.0.1:2380,m2=https://203.0.113.72:2380"}}}
    files: {/var/lib/etcd/member: folder}
    commands: {"docker exec *": {exit: 1, err: context deadline exceeded}}
expect:
  refused: {where: m1, what: was first started with other members or addresses, remedy: "docker rm -f kha-etcd; rm -rf /var/lib/etcd/member"}
