use: all-is-committed
answers:
  cp *.wal *: |
    real cp "$@" && { grep -q + /var/lib/etcd/member/snap/db || printf + >>/var/lib/etcd/member/snap/db; }
  cp *: real cp "$@"
calls: [..., isolated etcdctl * get *]
after:
  /state/replayed: ' 65 6e 74 72 69 65 73 2e'
  /var/lib/etcd/member/snap/db: {has: own+}
  /var/lib/kha/snapshot-0a/*: null
  /var/lib/kha/snapshot-1f/count: '1'
  /var/lib/kha/snapshot-1f/*: {}
