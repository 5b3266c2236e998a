use: ordinary
files: {/state/data-mib: "1900\n"}
reliable: {'*': the ordinary case lets them fail}
calls: [..., etcdctl * defrag, etcdctl endpoint status *]
exit: 1
output: etcd's data takes 1900 MiB*its quota of 2048 MiB*quota-backend-bytes=4294967296*as in quota(4294967296)
after: {/state/compacted: '', /state/file-mib: '1900'}
