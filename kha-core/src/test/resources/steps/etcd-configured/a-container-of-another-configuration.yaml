cluster: {kubernetes: 1.19.16, runtime: docker}
done: [m1]
but: {m1: {containers: {kha-etcd: {labels: {io.kha.config: old}}}}}
expect:
  change: the member runs with another configuration
  ops: [wait until the other etcd members are healthy, wait until all members in etcd's member list are healthy, mkdir /var/lib/etcd 0700, "docker run kha-etcd quay.io/coreos/etcd:v3.4.37", wait until etcd has a quorum and m1 takes part]
