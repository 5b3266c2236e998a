# It would not fit the other members' data.
arguments: [/var/lib/etcd, 13c0-1768467600]
files:
  /var/lib/etcd/member/snap/db: backup
  /var/lib/etcd/before-restore/kha-former: "restore 13c0-17684676001\n"
  /var/lib/etcd/before-restore/snap/db: other
  /var/lib/etcd/restored/: ''
after: {/var/lib/etcd/member/*: null, /var/lib/etcd/undone-restore/snap/db: backup}
