done: [w1]
but:
  w1: {files: {/var/lib/etcd/member: folder}}
on: w1
expect: satisfied
