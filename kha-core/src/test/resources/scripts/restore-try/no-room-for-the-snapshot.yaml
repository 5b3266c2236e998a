use: ordinary
files: {/state/free-kib: "819200\n"}
calls: [du *, df *, df *]
exit: 1
output: /var/lib/etcd has 800 MiB free, and 812 MiB are needed
