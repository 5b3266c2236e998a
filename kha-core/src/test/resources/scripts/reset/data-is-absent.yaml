use: master
setup: rm -r /var/lib/etcd/member
calls: []
exit: 1
output: nothing was deleted, because etcd's data is no longer in /var/lib/etcd
