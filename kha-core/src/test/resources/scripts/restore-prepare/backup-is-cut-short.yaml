use: etcd-3.4
setup: truncate -s -4 /tmp/backup
calls: [df *]
exit: 1
output: unexpected end of file
after: {/var/lib/etcd/restored/*: null}
