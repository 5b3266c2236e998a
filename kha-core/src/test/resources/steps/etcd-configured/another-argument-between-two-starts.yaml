done: [{on: m1, cluster: {etcd-args: {quota-backend-bytes: "8589934592"}}}]
but: {m1: {units: {kha-etcd.service: activating config=}}}
expect:
  change: the member runs with another configuration
  ops:
    - wait until the other etcd members are healthy
    - wait until all members in etcd's member list are healthy
    - mkdir /var/lib/etcd 0700
    - write /etc/systemd/system/kha-etcd.service 0644
    - "systemd: reload kha-etcd.service"
    - "systemd: enable kha-etcd.service"
    - "systemd: restart kha-etcd.service"
    - wait until etcd has a quorum and m1 takes part
