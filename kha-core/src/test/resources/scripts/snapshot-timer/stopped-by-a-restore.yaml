use: no-quorum
files: {/var/lib/kha/unfinished-restore: ''}
calls: [etcdctl get health]
output: ''
