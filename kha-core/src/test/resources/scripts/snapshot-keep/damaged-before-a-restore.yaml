# The mark lets the next plan of a restore go on without a snapshot.
use: kept-snapshots
arguments: [/var/lib/kha/backups, restore-13c0-1768467600, /registry, '{"format":1}', 20250101T000000Z-upgrade-to-1.34.0, 'true',
  'https://10.0.0.11:2379', /etc/kubernetes/pki/ca.key]
helpers: |
  database() { printf 'the keys of etcX'; }
reliable: {'*': the ordinary case lets them fail}
calls: [..., first get /registry/minions/ *, df *]
exit: 1
output: [does not match etcd's checksum, 'etcd returned no complete snapshot, so nothing was changed. If etcd is damaged, start the restore again']
after: {/var/lib/kha/backups/2026*-restore-13c0-1768467600.failed: ''}
