inventory: {programs: [etcd, etcdctl]}
given: {m1: {packages: {etcd-client: 3.4.23-4, etcd-server: 3.4.23-4}, files: {/var/lib/etcd/member: folder, /etc/systemd/system/kha-etcd.service: "of another program"}}}
expect:
  unknown: "m1: cannot read the output of `etcd-versions /usr/local/bin/etcd.new`: earlier steps change this first"
  bound:
    change: etcd is missing or has another version
    ops: [remove /usr/local/bin/etcd.new, write /usr/local/bin/etcd 0755, write /usr/local/bin/etcdctl 0755]
