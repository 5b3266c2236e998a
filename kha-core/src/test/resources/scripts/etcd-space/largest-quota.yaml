# Twice the data would be more than etcd recommends.
use: data-does-not-fit
arguments: [defragment, /var/lib/etcd, 5368709120, 4831838208, quota(BYTES)]
files: {/state/file-mib: "5120\n", /state/data-mib: "5000\n"}
calls: [..., etcdctl * defrag, etcdctl endpoint status *]
exit: 1
output: quota(8589934592)
after: {/state/compacted: '', /state/file-mib: '5000'}
