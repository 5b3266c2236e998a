use: [ordinary, quorum]
helpers: |
  serves() { [ $1 != 10.0.0.13 ]; }
calls: [..., 'etcdctl endpoint health --endpoints=https://127.0.0.1:2379']
exit: 1
output: etcd was not restarted, because it would lose its quorum without m3
