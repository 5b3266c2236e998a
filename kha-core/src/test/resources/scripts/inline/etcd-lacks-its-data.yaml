use: etcd-has-its-data
files: {/mnt/our etcd/wal/0.wal: null, /mnt/our etcd/wal/1.wal: null}
exit: 1
output: 'etcd has had data on this host, but /mnt/our etcd/wal has none: mount its disk'
