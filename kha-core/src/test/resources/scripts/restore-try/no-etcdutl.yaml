use: ordinary
arguments: [/var/lib/etcd, 104857600, tool]
answers:
  tool etcdutl snapshot restore --help: echo not found >&2 && exit 127
calls: [du *, df *, df *, tool etcdutl * --help, tool etcdctl * --help]
exit: 1
output: "the host has no tool that restores a snapshot*\netcdutl: not found\netcdctl: snapshot - *"
