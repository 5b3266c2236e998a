done: [m1]
but:
  m1:
    files:
      /var/lib/etcd/member: folder
      /etc/kha/etcd.env: "ETCD_INITIAL_CLUSTER_TOKEN=kha-prod\n"
expect: satisfied
