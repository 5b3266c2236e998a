cluster: {kubernetes: 1.35.3}
given: {m1: {files: {/var/lib/etcd/member: folder, /etc/systemd/system/kha-etcd.service: "of another program"}}}
expect:
  refused: {where: m1, what: kha would install the distribution's etcd for it, remedy: provide the etcd version that the members have}
