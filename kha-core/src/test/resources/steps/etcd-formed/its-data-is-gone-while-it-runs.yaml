given:
  m1: {files: {/var/lib/kha/etcd-formed: ""}, units: {kha-etcd.service: enabled active}}
  m2: {commands: {"env ETCDCTL_API=3 *": healthy}, files: {/var/lib/kha/etcd-formed: "", /var/lib/etcd/member: folder}}
  m3: {commands: {"env ETCDCTL_API=3 *": healthy}, files: {/var/lib/kha/etcd-formed: "", /var/lib/etcd/member: folder}}
expect:
  refused:
    where: m1
    what: "the host has no etcd data in /var/lib/etcd, although it had data before"
    remedy: "on m1 run `systemctl stop kha-etcd.service; rm -rf /var/lib/etcd/member /etc/kha/etcd.env /var/lib/kha/etcd-formed`"
