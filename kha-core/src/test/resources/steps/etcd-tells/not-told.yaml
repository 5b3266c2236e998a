given: {m1: {files: {/var/lib/etcd/member: folder, /etc/systemd/system/kha-etcd.service: "of another configuration"}}}
expect:
  change: a member needs a restart, but etcd's member list is unknown
  ops: ["wait until etcd returns its member list"]
proof: false
