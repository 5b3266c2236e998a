use: timer-snapshots
helpers: |
  database() { printf 'other keys'; }
reliable: {'*': the ordinary case lets them fail}
calls: [..., etcdctl get /registry/*]
exit: 1
output: "etcd gave no whole snapshot: the snapshot does not match etcd's checksum"
