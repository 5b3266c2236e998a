# A file in the folder's place has kept a container from starting.
arguments: [/var/lib/etcd]
files:
  /var/lib/etcd/member: ''
  /var/lib/etcd/before-restore/snap/db: earlier
  /var/lib/etcd/restored/member/snap/db: backup
after:
  /var/lib/etcd/member: null
  /var/lib/etcd/member/snap/db: backup
  /var/lib/etcd/restored/member/*: null
