use: [member-data, etcd-holds-its-lock]
arguments: [/var/lib/etcd]
exit: 1
output: etcd runs again, as after a reboot
