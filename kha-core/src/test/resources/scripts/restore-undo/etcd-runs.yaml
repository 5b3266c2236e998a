use: [data-of-another-restore, etcd-holds-its-lock]
exit: 1
output: etcd runs again, as after a reboot
