# What a finished restore has put aside gives way.
use: [member-data, moves]
arguments: [/var/lib/etcd]
files:
  /var/lib/etcd/before-restore/kha-former: "restore 77aa-1700000000\n"
  /var/lib/etcd/before-restore/wal/0-0.wal: earlier
calls: [rm -rf before-restore, mv member before-restore, mv restored/member member, sync -f .]
after:
  /var/lib/etcd/member/snap/db: backup
  /var/lib/etcd/member/kha-former: null
  /var/lib/etcd/before-restore/snap/db: own
  /var/lib/etcd/before-restore/kha-former: {has: restore 13c0-1768467600}
  /var/lib/etcd/before-restore/wal/*: null
  /var/lib/etcd/restored/: {}
  /var/lib/etcd/restored/member/*: null
again: {calls: [sync -f .]}
