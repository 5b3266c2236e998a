command: [sh, -c, {constant: EtcdGuard.FAIL}, kha-etcd-data]
arguments: [/mnt/our etcd/wal, /var/lib/kha/etcd-formed, /var/lib/kha/identity]
files: {/var/lib/kha/etcd-formed: '', /var/lib/kha/identity: '', /mnt/our etcd/wal/0.wal: '', /mnt/our etcd/wal/1.wal: ''}
output: ''
