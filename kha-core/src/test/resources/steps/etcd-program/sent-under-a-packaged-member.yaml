inventory: {programs: [etcd, etcdctl]}
given: {m1: {packages: {etcd-client: 3.4.23-4, etcd-server: 3.4.23-4}, files: {/var/lib/etcd/member: folder, /etc/systemd/system/kha-etcd.service: "of another program"}}}
expect:
  change: etcd is missing or has another version
  ops:
    - write /usr/local/bin/etcd.new 0755
    - "script check-etcd: stop unless /usr/local/bin/etcd.new can use the member's data"
    - remove /usr/local/bin/etcd.new
    - write /usr/local/bin/etcd 0755
    - write /usr/local/bin/etcdctl 0755
