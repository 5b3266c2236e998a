# The empty folder stays, because its absence means a missing disk.
use: [member-data, moves]
arguments: [/var/lib/etcd, /var/lib/kha/restore.db.gz]
files:
  /var/lib/kha/restore.db.gz: sent
  /var/lib/etcd/restored.db: unpacked
  /var/lib/etcd/before-restore/snap/db: earlier
calls: [rm *]
after:
  /var/lib/kha/restore.db.gz: null
  /var/lib/etcd/restored.db: null
  /var/lib/etcd/restored/: {}
  /var/lib/etcd/restored/member/*: null
