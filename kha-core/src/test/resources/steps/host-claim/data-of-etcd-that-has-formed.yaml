done: [m1]
but:
  m1: {files: {/var/lib/etcd/member: folder, /var/lib/kha/etcd-formed: ""}}
expect: satisfied
# Data without a unit may be that of a container in Docker, whose flags tell the member's name.
plan-asks: ["m1 Container[name=kha-etcd]"]
