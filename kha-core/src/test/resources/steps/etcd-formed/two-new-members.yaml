given:
  m2: {files: {/var/lib/kha/etcd-formed: "", /var/lib/etcd/member: folder}}
expect: satisfied # not started: etcd/joined adds the member
