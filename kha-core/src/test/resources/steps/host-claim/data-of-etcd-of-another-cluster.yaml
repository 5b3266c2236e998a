given:
  m1:
    files:
      /var/lib/etcd/member: folder
      /etc/kha/etcd.env: "ETCD_INITIAL_CLUSTER_TOKEN=kha-test\n"
expect:
  refused: {where: m1, what: the host has etcd data in /var/lib/etcd, remedy: remove what is in /var/lib/etcd}
