given:
  m1: {files: {/var/lib/kha/etcd-formed: ""}, units: {kha-etcd.service: enabled active}}
  m2: {files: {/var/lib/kha/etcd-formed: "", /var/lib/etcd/member: ""}}
  m3: {files: {/var/lib/kha/etcd-formed: "", /var/lib/etcd/member: ""}}
expect:
  refused:
    where: m1
    what: "the host has no etcd data (/var/lib/etcd/member), but etcd already exists (m1): the data was removed while the member runs, and the member would not start again"
    remedy: "on m1 run `systemctl stop kha-etcd.service; rm -rf /var/lib/etcd/member /etc/kha/etcd.env /var/lib/kha/etcd-formed`"
