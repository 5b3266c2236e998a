use: etcd-in-docker-lacks-its-data
files: {/var/lib/etcd/member/: {}}
output: ''
