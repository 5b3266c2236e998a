use: timer-snapshots
answers:
  etcdctl get health: |
    echo 'Error: context deadline exceeded' >&2 && false
calls: [etcdctl get health]
exit: 1
output: 'does not answer, or has no quorum: Error: context deadline exceeded'
