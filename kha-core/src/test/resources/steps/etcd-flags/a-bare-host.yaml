# The apply asks when etcd/program has installed it.
cluster: {etcd-args: {election-timeout: "2500"}}
expect:
  unknown: "m1: cannot read the output of `etcd-ask host    /usr/bin/etcd --election-timeout=2500`: earlier steps change this first"
  bound: satisfied
