use: ordinary
setup: |
  printf '\b\001\020\001\030\001"@\b\000\020\000\030member' >/var/lib/etcd/member/wal/0-0.wal
calls: []
