# The log ends with entry 300 of term 2, and knows only 299 as committed. SnapshotRunTest shows that etcd reads such a record.
use: snapshot
arguments: [/var/lib/kha/snapshot-1f, /var/lib/etcd, /registry, docker, run, --rm, --network=none, 'etcd:3.6.4-0']
defining: {log_end: [etcd-log]}
functions: unset -f timeout # the script's signal has to reach etcd
short: {isolated: 'docker run --rm --network=none etcd:3.6.4-0'}
files:
  /var/lib/etcd/member/snap/db: own
  /var/lib/etcd/member/wal/0-0.wal: entries.
  /var/lib/etcd/member/wal/0.tmp: ''
  /var/lib/kha/snapshot-0a/copy/member/snap/db: half
helpers: |
  etcd_runs() { [[ -e /tmp/etcd && -d /proc/$(</tmp/etcd) ]]; }
  serve() {
    ! etcd_runs || { echo 'fatal: the database is locked' && exit 1; }
    echo $$ >/tmp/etcd
    # timeout passes no signal on that comes before its fork has returned. No real etcd logs that early.
    while [[ -d /proc/$PPID && $(</proc/$PPID/stat) != *') S '* ]]; do read -rt 0.01 <>/dev/idle; done
    echo "{\"level\":\"info\",\"msg\":\"$1\"}" >&2
    while [ -d /proc/$$ ]; do read -rt 0.05 <>/dev/idle; done
  }
answers:
  isolated etcd --version: |
    printf '%s\n' 'etcd Version: 3.6.4' 'Git SHA: 5400cdc'
  isolated etcd --data-dir=/var/lib/kha/snapshot-1f/copy * --force-new-cluster: |
    od -An -v -tx1 -w64 copy/member/wal/0-0.wal >/state/replayed
    serve 'ready to serve client requests'
  isolated etcd --data-dir=/var/lib/kha/snapshot-1f/copy *: serve 'restarting local member'
  etcd-log /var/lib/kha/snapshot-1f/copy/member: echo 2 300 2 299 8 0 0-0.wal
  isolated etcdctl --endpoints=unix://client:0 --dial-timeout=60s snapshot save *: etcd_runs && snapshot_to "${!#}"
  isolated etcdctl --endpoints=unix://client:0 --dial-timeout=60s get /registry/minions/ *: etcd_runs && node_keys
calls:
  - df -Pk /var/lib/kha
  - isolated etcd --version
  - isolated etcd * --quota-backend-bytes=2147483651
  - etcd-log *
  - isolated etcd * --force-new-cluster
  - isolated etcdctl * snapshot save /var/lib/kha/snapshot-1f/db
  - isolated etcdctl * get *
after:
  /state/replayed: ' 65 6e 74 72 69 65 73 2e 11 00 00 00 00 00 00 87 08 03 10 89 bc 8f fd 05 1a 07 08 02 10 00 18 ac 02 00 00 00 00 00 00 00'
  /var/lib/kha/snapshot-0a/*: null
  /var/lib/kha/snapshot-1f/: {mode: '700'}
  /var/lib/kha/snapshot-1f/000000: {mode: '600'}
  /var/lib/kha/snapshot-1f/nodes: "m1\nw1"
  /var/lib/kha/snapshot-1f/count: '1'
