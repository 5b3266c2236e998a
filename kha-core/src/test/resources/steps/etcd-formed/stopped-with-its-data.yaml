done: [m1]
but:
  m1: {units: {kha-etcd.service: failed}, files: {/var/lib/etcd/member: folder, /var/lib/kha/etcd-formed: ""}}
expect:
  change: the member does not run
  ops:
    - mkdir /var/lib/etcd 0700
    - "systemd: reload kha-etcd.service"
    - "systemd: enable kha-etcd.service"
    - "systemd: restart-no-wait kha-etcd.service"
