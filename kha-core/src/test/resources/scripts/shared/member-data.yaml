# A member whose data is noted for the restore 13c0-1768467600, and has the backup's data beside it.
files:
  /var/lib/kha/restore-former: "restore 13c0-1768467600\nendpoint 10.0.0.10:8443\n"
  /var/lib/etcd/member/kha-former: "restore 13c0-1768467600\nendpoint 10.0.0.10:8443\n"
  /var/lib/etcd/member/snap/db: own
  /var/lib/etcd/restored/member/snap/db: backup
