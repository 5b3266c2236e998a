arguments: [/var/lib/etcd]
files: {/var/lib/etcd/member: ''}
exit: 1
output: "/var/lib/etcd/restored is gone: mount etcd's disk"
