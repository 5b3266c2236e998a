use: etcdctl
answers:
  etcdctl put *: |
    refuse 'mvcc: database space exceeded'
reliable: {'*': it fails anyway}
calls: [etcdctl put *]
exit: 1
output: the restored etcd accepts no writes*database space exceeded
