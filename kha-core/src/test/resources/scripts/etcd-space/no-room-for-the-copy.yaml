use: data-does-not-fit
files: {/state/free-kib: "2097152\n"}
calls: [..., df *]
exit: 1
output: /var/lib/etcd has 2048 MiB free, and 2412 MiB are needed
after: {/state/compacted: ''}
