use: moves
arguments: [/var/lib/etcd, 13c0-1768467600]
files:
  /var/lib/etcd/member/snap/db: backup
  /var/lib/etcd/before-restore/kha-former: "restore 13c0-1768467600\nendpoint 10.0.0.10:8443\n"
  /var/lib/etcd/before-restore/snap/db: own
  /var/lib/etcd/undone-restore/wal/0-0.wal: earlier
  /var/lib/etcd/restored/: ''
answers:
  cat *: real cat "$@"
calls: [rm -rf undone-restore, mv member undone-restore, cat before-restore/kha-former, mv before-restore member, rm -rf restored/member, sync -f .]
after:
  /var/lib/etcd/member/snap/db: own
  /var/lib/etcd/member/kha-former: {has: restore 13c0-1768467600}
  /var/lib/etcd/undone-restore/snap/db: backup
  /var/lib/etcd/undone-restore/wal/*: null
  /var/lib/etcd/before-restore/*: null
  /var/lib/etcd/restored/: {}
