use: ordinary
arguments: [/var/lib/etcd, 0, room]
calls: [du *, df -Pk /var/lib/kha]
