done: [m1]
but:
  m1:
    files: {/etc/kha/etcd.env: "ETCD_INITIAL_CLUSTER=m1=https://10.0.0.1:2380\n", /var/lib/etcd/member: folder, /var/lib/kha/etcd-formed: ""}
expect: satisfied
