done: [m1]
but:
  m1: {files: {/var/lib/etcd/member: folder, /var/lib/kha/etcd-formed: ""}}
expect: satisfied
