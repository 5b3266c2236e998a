use: no-etcdutl
answers:
  /usr/local/bin/etcdutl snapshot restore --help: options --initial-cluster --bump-revision --mark-compacted
  /usr/local/bin/etcdutl snapshot restore *: restore "$@"
calls: [..., /usr/local/bin/etcdutl * --help, /usr/local/bin/etcdutl snapshot restore *, sync *]
after:
  /var/lib/etcd/restored/member/snap/db: {has: backup * --mark-compacted, mode: '600'}
