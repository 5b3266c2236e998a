use: ordinary
arguments: [/etc/kubernetes/manifests/etcd.yaml]
files: {/var/lib/etcd/member/wal/0.wal: null}
calls: []
exit: 1
output: would bootstrap an empty cluster
