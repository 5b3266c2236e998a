inventory: {programs: [etcd, etcdctl]}
given: {m1: {files: {/var/lib/etcd/member: folder, /etc/systemd/system/kha-etcd.service: "of another program", /usr/local/bin/etcd: {sha256: other, mode: "0755"}}}}
expect:
  change: the member runs a different etcd binary
  ops: [write /usr/local/bin/etcd.new 0755]
