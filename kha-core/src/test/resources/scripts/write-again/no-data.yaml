use: ordinary
arguments: [/etc/kubernetes/manifests/etcd.yaml]
files: {/var/lib/etcd/member/wal/: null}
calls: []
exit: 1
output: would found an empty cluster
