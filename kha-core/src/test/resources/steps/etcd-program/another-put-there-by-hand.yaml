inventory: {programs: [etcd, etcdctl]}
given: {m1: {files: {/var/lib/etcd/member: folder, /etc/systemd/system/kha-etcd.service: "of another program", /usr/local/bin/etcd: {sha256: c38cbd92fce41312f3fbdce60510013b7f0d4004a03b45c8e762f98f1ed4006c, mode: "0755"}}}}
expect:
  change: etcd is missing or has another version
  ops: [write /usr/local/bin/etcdctl 0755]
