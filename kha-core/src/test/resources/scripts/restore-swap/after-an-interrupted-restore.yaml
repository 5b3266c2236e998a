# The cluster's own data is aside already, and stays there also if its note cannot be read.
use: [member-data, moves]
arguments: [/var/lib/etcd]
files:
  /var/lib/etcd/member/kha-former: null
  /var/lib/etcd/member/snap/db: another backup
  /var/lib/etcd/before-restore/kha-former: "restore 13c0-1768467600\nendpoint 10.0.0.10:8443\n"
  /var/lib/etcd/before-restore/snap/db: own
answers:
  cat *: real cat "$@"
calls: [cat */restore-former, cat before-restore/kha-former, rm -rf undone-restore, mv member undone-restore, mv restored/member member, sync -f .]
after:
  /var/lib/etcd/member/snap/db: backup
  /var/lib/etcd/undone-restore/snap/db: another backup
  /var/lib/etcd/restored/member/*: null
