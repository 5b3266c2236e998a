# A master with two snapshots, of which the older is to go. The clock gives each run another name.
use: snapshot
arguments: [/var/lib/kha/backups, upgrade-to-1.36.2, /registry, '{"format":1}', 20250101T000000Z-upgrade-to-1.34.0, 'false',
  'https://10.0.0.11:2379 https://10.0.0.12:2379', /etc/kubernetes/pki/ca.key]
defining: {etcdctl: [/usr/local/bin/etcdctl]}
short:
  first: /usr/local/bin/etcdctl --endpoints=https://10.0.0.11:2379
  second: /usr/local/bin/etcdctl --endpoints=https://10.0.0.12:2379
files:
  /etc/kubernetes/pki/ca.key: secret
  /var/lib/kha/backups/: {mode: '700'}
  /var/lib/kha/backups/20250101T000000Z-upgrade-to-1.34.0/count: "1\n"
  /var/lib/kha/backups/20250601T000000Z-upgrade-to-1.35.0/count: "1\n"
functions: |
  # Each run looks at what the one before has left.
  named=(/var/lib/kha/backups/*/)
  [ ${#named[@]} -ge 2 ] || echo 'a snapshot went before the new one had its name' >>/state/wrong
  for each in "${named[@]}"; do [ -s "$each/count" ] || echo "$each is not whole" >>/state/wrong; done
answers:
  date -u +%Y%m%dT%H%M%SZ: echo >>/tmp/runs && mapfile runs </tmp/runs && echo "20261226T01150${#runs[@]}Z"
  /usr/local/bin/etcdctl --endpoints=* get health:
  /usr/local/bin/etcdctl --endpoints=* endpoint status -w json: |
    echo '[{"Endpoint":"'"${1#*=}"'","Status":{"header":{"revision":3},"version":"3.5.21","dbSize":104857600,"dbSizeInUse":16384}}]'
  /usr/local/bin/etcdctl --endpoints=* snapshot save /var/lib/kha/backups/.part/db: snapshot_to "${!#}"
  /usr/local/bin/etcdctl --endpoints=* get /registry/minions/ --prefix --keys-only --command-timeout=60s: node_keys
reliable: {date *: it only reads the clock}
