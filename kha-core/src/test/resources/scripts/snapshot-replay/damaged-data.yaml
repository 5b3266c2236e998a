use: all-is-committed
answers:
  isolated etcd --data-dir=*: |
    echo 'panic: freepages: failed to get all reachable pages' >&2 && exit 2
calls: [df *, isolated etcd --version, isolated etcd *, df *]
exit: 3
output: "etcd does not start on a copy of /var/lib/etcd/member, so this data may be damaged:\npanic: freepages"
after: {/var/lib/kha/snapshot-*: null}
