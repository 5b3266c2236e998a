# A full disk says nothing about etcd, so it leaves no mark.
use: damaged-before-a-restore
files: {/state/free-kib: "716800\n"}
calls: [..., df *]
exit: 1
output: /var/lib/kha/backups has 700 MiB free, and 712 MiB are needed
