done: [m1]
but:
  m1:
    files:
      /etc/kha/etcd.env: "ETCD_INITIAL_CLUSTER=m1=https://10.0.0.1:2380,m2=https://203.0.113.72:2380\nETCD_INITIAL_CLUSTER_STATE=new\n"
      /var/lib/etcd/member: folder
    units: {kha-etcd.service: activating}
    commands: {"env ETCDCTL_API=3 *": {exit: 1, err: context deadline exceeded}}
expect:
  refused: {where: m1, what: was first started with other members or addresses, remedy: never had a quorum}
