# Three times the database, and 512 MiB.
use: timer-snapshots
files: {/state/free-kib: "526336\n"}
setup: truncate -s 1M /var/lib/etcd/member/snap/db
reliable: {'*': the ordinary case lets them fail}
calls: [etcdctl get health, df *]
exit: 1
output: /srv/own has 514 MiB free, and 515 MiB are needed
