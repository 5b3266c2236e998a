use: etcd-3.4
answers:
  tool etcdctl snapshot restore --help: echo 'snapshot - Manages etcd node snapshots'
calls: [df *, tool etcdutl * --help, tool etcdctl * --help]
exit: 1
output: "the host has no tool that restores a snapshot*\netcdutl: exec: *\netcdctl: snapshot - *\n/usr/local/bin/etcdutl: *No such file"
after: {/var/lib/etcd/restored/*: null}
