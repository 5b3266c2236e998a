use: all-is-committed
answers:
  cp *.wal *: real cp "$@" && printf + >>/var/lib/etcd/member/snap/db
  cp *: real cp "$@"
calls: [df *, isolated etcd --version, cp -rL /var/lib/etcd/member/snap *, cp /var/lib/etcd/member/wal/0-0.wal /var/lib/kha/snapshot-1f/copy/member/wal/]
exit: 1
output: /var/lib/etcd/member changed while it was copied
after: {/var/lib/kha/snapshot-*: null, /var/lib/etcd/member/snap/db: {has: own+++}}
