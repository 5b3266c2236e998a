use: disk
arguments: [/var/lib/etcd, 104857600, image]
defining: {tool: [docker, run, --rm, etcd]}
short: {tool: docker run --rm etcd}
files: {/var/lib/etcd/member/snap/db: own}
answers:
  du -sb /var/lib/etcd/member: printf '%s\t%s\n' 52428800 "$2"
  tool etcd --version:
  tool etcdutl snapshot restore --help: echo --initial-cluster
  tool etcdctl snapshot restore --help: echo 'snapshot - Manages etcd node snapshots'
calls: [du *, df -Pk /var/lib/kha, df -Pk /var/lib/etcd, tool etcd --version, tool etcdutl * --help]
