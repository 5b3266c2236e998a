use: ordinary
setup: head -c 1100000 /dev/urandom >/tmp/database
helpers: |
  database() { cat /tmp/database; }
  checksum() { openssl dgst -sha256 -binary /tmp/database; }
reliable: {'*': the ordinary case lets them fail}
calls: [..., etcdctl get *]
after:
  /var/lib/kha/snapshot-0a/*: null
  /var/lib/kha/snapshot-1f/000000: {}
  /var/lib/kha/snapshot-1f/000001: {}
  /var/lib/kha/snapshot-1f/nodes: "m1\nw1"
  /var/lib/kha/snapshot-1f/count: '2'
