cluster: {kubernetes: 1.19.16, runtime: docker}
done: [m1]
but:
  m1: {files: {/var/lib/etcd/member: folder}, containers: {kha-etcd: {running: false}}}
expect: satisfied
