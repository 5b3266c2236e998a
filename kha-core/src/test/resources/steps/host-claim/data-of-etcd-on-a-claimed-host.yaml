done: [m1]
but:
  m1: {files: {/var/lib/etcd/member: folder}}
expect:
  refused: {where: m1, what: the host has etcd data in /var/lib/etcd, remedy: remove what is in /var/lib/etcd}
