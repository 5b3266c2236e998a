given:
  m1: {commands: {"env ETCDCTL_API=3 *": {exit: 0, out: '[{"Status": {"header": {"cluster_id": 7}}}]'}}}
  m2: {commands: {"env ETCDCTL_API=3 *": {exit: 0, out: '[{"Status": {"header": {"cluster_id": 8}}}]'}}}
  m3: {commands: {"env ETCDCTL_API=3 *": {exit: 0, out: '[{"Status": {"header": {"cluster_id": 8}}}]'}}}
expect:
  refused: {where: etcd, what: "[m1] and [m2, m3] have different cluster IDs", remedy: leaving}
