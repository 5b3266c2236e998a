given:
  m1: {commands: {"env ETCDCTL_API=3 *": {exit: 0, out: '[{"Status": {"header": {"cluster_id": 7}}}]'}}}
  m2: {commands: {"env ETCDCTL_API=3 *": {exit: 0, out: '[{"Status": {"header": {"cluster_id": 7}}}]'}}}
expect: satisfied
