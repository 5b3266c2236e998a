use: ordinary
files: {/state/free-kib: "665600\n"}
calls: [du *, df *]
exit: 1
output: /var/lib/kha has 650 MiB free, and 662 MiB are needed
