# The second meta page is the later one, and leads through a branch.
use: bbolt
setup: page meta 4 2 && page meta 5 3 && page leaf 0 earlier && page branch 4 && page leaf 0 current
calls: [..., dd * seek=16447 count=2 *fsync*]
output: ''
after:
  /var/lib/etcd/restored/member/snap/db: {has: ["\x02\0\x01\0\0\0\0\0earlier", "\x02\0\0\0\0\0\0\0current"]}
