use: ordinary
helpers: |
  commit() { echo 'context deadline exceeded' && false; }
calls: [..., curl *, ...]
exit: 1
output: 'etcd commits nothing, so verify the cluster: context deadline exceeded'
