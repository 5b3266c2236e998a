# A power cut has left half a snapshot, and an earlier attempt its mark.
use: [kept-snapshots, moves]
files:
  /var/lib/kha/backups/.part/000001: half
  /var/lib/kha/backups/20250701T000000Z-restore-13c0-1751328000.failed: ''
answers:
  install *: real install "$@"
calls:
  - date *
  - rm -rf /var/lib/kha/backups/.part *.failed
  - first get health
  - first endpoint status -w json
  - df -Pk /var/lib/kha/backups
  - install *
  - first snapshot save *
  - first get /registry/minions/ *
  - rm */.part/db
  - sync -f */.part
  - mv -T */.part */20261226T011501Z-upgrade-to-1.36.2
  - sync /var/lib/kha/backups
  - mv -T */20250101T000000Z-upgrade-to-1.34.0 */.part
  - rm -rf */.part
  - rm -rf */.part
after:
  /var/lib/kha/backups/.part/*: null
  /var/lib/kha/backups/*.failed: null
  /var/lib/kha/backups/20250101T*: null
  /var/lib/kha/backups/2026*/000000: {mode: '600'}
  /var/lib/kha/backups/2026*/count: '1'
  /var/lib/kha/backups/2026*/nodes: "m1\nw1"
  /var/lib/kha/backups/2026*/backup.json: '{"format":1}'
  /var/lib/kha/backups/2026*/keys/etc/kubernetes/pki/ca.key: {text: secret, mode: '600'}
