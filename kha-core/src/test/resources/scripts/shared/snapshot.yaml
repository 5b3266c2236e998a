# What etcd gives for a snapshot: its database, then the SHA-256 of that.
use: disk
using: snapshots
helpers: |
  database() { printf 'the keys of etcd'; }
  checksum() { printf '\xf8\x57\x53\x17\xff\x43\x71\x51\xcd\xe8\xe9\xd1\x71\xa6\x95\x58\x6f\x53\xd5\xb9\xd2\xd5\xd6\xe9\xb8\x57\x5d\x03\xdc\xe3\x3c\x48'; }
  snapshot_to() { { database && checksum; } >"$1" && echo "Snapshot saved at $1"; }
  node_keys() { printf '/registry/minions/%s\n\n' m1 w1; }
