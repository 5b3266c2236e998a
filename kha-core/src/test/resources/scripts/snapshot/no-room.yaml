# Twice the database, and 512 MiB.
use: ordinary
files: {/state/free-kib: "525312\n"}
setup: truncate -s 1M /var/lib/etcd/member/snap/db
reliable: {'*': the ordinary case lets them fail}
calls: [df *]
exit: 1
output: /var/lib/kha has 513 MiB free, and 514 MiB are needed
after: {/var/lib/kha/snapshot-*: null}
