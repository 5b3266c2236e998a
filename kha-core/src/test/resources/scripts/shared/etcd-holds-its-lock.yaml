start: |
  exec 9</var/lib/etcd/member/snap/db
  flock 9
  spawn etcd
