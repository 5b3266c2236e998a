# The swap was interrupted, and a file in the folder's place has kept a container from starting.
arguments: [/var/lib/etcd, 13c0-1768467600]
files:
  /var/lib/etcd/member: ''
  /var/lib/etcd/before-restore/kha-former: "restore 13c0-1768467600\n"
  /var/lib/etcd/before-restore/snap/db: own
  /var/lib/etcd/restored/member/snap/db: backup
after:
  /var/lib/etcd/member: null
  /var/lib/etcd/member/snap/db: own
  /var/lib/etcd/member/kha-former: restore 13c0-1768467600
  /var/lib/etcd/before-restore/*: null
  /var/lib/etcd/restored/member/*: null
