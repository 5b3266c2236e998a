# Without a list, the member does not count as gone.
use: remove
answers:
  etcdctl member list: refuse 'request timed out'
reliable: {'*': it fails anyway}
calls: [etcdctl member list]
exit: 1
output: 'etcd does not remove the member at https://10.0.0.12:2380: Error: etcdserver: request timed out'
