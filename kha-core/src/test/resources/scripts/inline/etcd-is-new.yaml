use: etcd-lacks-its-data
files: {/var/lib/kha/identity: null}
output: ''
