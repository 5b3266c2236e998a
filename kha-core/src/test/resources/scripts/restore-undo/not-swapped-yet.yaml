# The member's own data stays in use, also if its note cannot be read.
use: member-data
arguments: [/var/lib/etcd, 13c0-1768467600]
answers:
  cat *: real cat "$@"
calls: [cat member/kha-former]
after: {/var/lib/etcd/restored/: {}, /var/lib/etcd/restored/member/*: null}
