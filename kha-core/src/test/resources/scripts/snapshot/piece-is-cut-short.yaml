# The checksum is that of the pieces, not of the file that etcd wrote.
use: ordinary
answers:
  split *: real split "$@" && truncate -s 20 "${!#}000000"
reliable: {'*': the ordinary case lets them fail}
calls: [..., split *]
exit: 1
output: the snapshot does not match etcd's checksum
after: {/var/lib/kha/snapshot-*: null}
