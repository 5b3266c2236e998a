use: data-of-another-restore
files: {/var/lib/etcd/restored/: null}
exit: 1
output: "/var/lib/etcd/restored is gone: mount etcd's disk"
