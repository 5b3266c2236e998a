use: etcd-has-its-data
command: [sh, -c, {constant: EtcdGuard.BLOCK}, kha-etcd-data]
arguments: [/var/lib/etcd/member, /var/lib/kha/etcd-formed]
after: {/var/lib/etcd/member: {has: mount its disk}}
