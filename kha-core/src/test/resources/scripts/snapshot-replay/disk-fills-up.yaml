use: all-is-committed
answers:
  isolated etcd --data-dir=*: |
    echo 'fatal: no space left on device' >&2 && exit 1
reliable: {'*': it fails anyway}
calls: [df *, isolated etcd --version, isolated etcd *]
exit: 1
output: short of memory or disk space
after: {/var/lib/kha/snapshot-*: null}
