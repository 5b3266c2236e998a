# An etcd that still runs at the time limit says nothing against the data, so the status is not 3.
use: all-is-committed
functions: |
  unset -f timeout
  sleep() { _pause 0.01; [ ! -s log ] || SECONDS=$((SECONDS + 900)); }
answers:
  isolated etcd --data-dir=*: serve 'opening the database'
reliable: {'*': it fails anyway}
calls: [df *, isolated etcd --version, isolated etcd *]
exit: 1
output: or is too slow
after: {/var/lib/kha/snapshot-*: null}
