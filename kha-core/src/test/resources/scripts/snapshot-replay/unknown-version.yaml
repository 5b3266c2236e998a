use: all-is-committed
answers:
  isolated etcd --version: |
    printf '%s\n' 'etcd Version: 3.10.0' 'Git SHA: 5400cdc'
calls: [df *, isolated etcd --version]
exit: 1
output: 'could lose writes from /var/lib/etcd/member (etcd Version: 3.10.0): make this backup with a newer kha'
after: {/var/lib/kha/snapshot-*: null}
