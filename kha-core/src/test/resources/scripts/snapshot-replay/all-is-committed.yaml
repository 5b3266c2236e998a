use: ordinary
answers:
  etcd-log *: echo 2 300 2 300 8 0 0-0.wal
reliable: {'*': the ordinary case lets them fail}
calls: [..., isolated etcdctl * get *]
after:
  /state/replayed: ' 65 6e 74 72 69 65 73 2e'
  /var/lib/kha/snapshot-0a/*: null
  /var/lib/kha/snapshot-1f/count: '1'
  /var/lib/kha/snapshot-1f/*: {}
