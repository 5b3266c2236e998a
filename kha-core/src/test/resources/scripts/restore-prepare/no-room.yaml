use: etcd-3.4
files: {/state/free-kib: "716800\n"}
calls: [df *]
exit: 1
output: /var/lib/etcd has 700 MiB free, and 712 MiB are needed
after: {/var/lib/etcd/restored/*: null}
