# SnapshotRunTest has the replay of a real etcd, and its failure.
use: moves
arguments: [/var/lib/kha/backups, restore-13c0-1768467600, /var/lib/kha/snapshot-0, '{"format":1}', /etc/kubernetes/pki/ca.key]
files:
  /etc/kubernetes/pki/ca.key: secret
  /var/lib/kha/backups/: {mode: '700'}
functions: |
  replay() { mkdir -p /var/lib/kha/snapshot-0 && echo 1 >/var/lib/kha/snapshot-0/count; }
answers:
  date -u +%Y%m%dT%H%M%SZ: echo >>/tmp/runs && mapfile runs </tmp/runs && echo "20261226T01150${#runs[@]}Z"
  install *: real install "$@"
reliable: {date *: it only reads the clock}
calls:
  - date *
  - install *
  - rm -rf */.part
  - mv -T /var/lib/kha/snapshot-0 */.part
  - sync -f /var/lib/kha/backups
  - mv -T */.part */20261226T011501Z-restore-13c0-1768467600
  - sync /var/lib/kha/backups
after:
  /var/lib/kha/backups/2026*/count: '1'
  /var/lib/kha/backups/2026*/backup.json: '{"format":1}'
  /var/lib/kha/backups/2026*/keys/etc/kubernetes/pki/ca.key: {text: secret, mode: '600'}
