# What an interrupted backup has left goes. Kept snapshots stay.
use: snapshot
arguments: [take, /var/lib/kha/snapshot-1f, /var/lib/etcd, /registry, etcdctl, '--endpoints=https://10.0.0.11:2379']
defining: {tool: [docker, run, --rm, 'etcd:3.6.4-0']}
short: {etcdctl: 'docker run --rm etcd:3.6.4-0 etcdctl --endpoints=https://10.0.0.11:2379'}
files:
  /var/lib/etcd/member/snap/db: own
  /var/lib/kha/snapshot-0a/db.part: half
  /var/lib/kha/backups/20250101T000000Z-upgrade-to-1.35.0/count: "1\n"
answers:
  etcdctl snapshot save /var/lib/kha/snapshot-1f/db: snapshot_to "${!#}"
  etcdctl get /registry/minions/ --prefix --keys-only --command-timeout=60s: node_keys
calls: [df -Pk /var/lib/kha, etcdctl snapshot save *, etcdctl get *]
after:
  /var/lib/kha/snapshot-0a/*: null
  /var/lib/kha/snapshot-1f/: {mode: '700'}
  /var/lib/kha/snapshot-1f/000000: {mode: '600'}
  /var/lib/kha/snapshot-1f/nodes: "m1\nw1"
  /var/lib/kha/snapshot-1f/count: '1'
