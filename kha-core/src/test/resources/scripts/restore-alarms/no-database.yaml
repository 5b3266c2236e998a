arguments: [/var/lib/etcd]
exit: 1
output: '/var/lib/etcd/restored/member/snap/db: No such file'
