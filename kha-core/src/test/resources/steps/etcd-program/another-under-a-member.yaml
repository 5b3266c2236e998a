inventory: {programs: [etcd, etcdctl]}
given: {m1: {files: {/var/lib/etcd/member: folder, /etc/systemd/system/kha-etcd.service: "of another program", /usr/local/bin/etcd: {sha256: other, mode: "0755"}}}}
expect:
  change: etcd is missing or has another version
  ops:
    - write /usr/local/bin/etcd.new 0755
    - "script check-etcd: stop unless /usr/local/bin/etcd.new can use the member's data"
    - remove /usr/local/bin/etcd.new
    - write /usr/local/bin/etcd 0755
    - write /usr/local/bin/etcdctl 0755
