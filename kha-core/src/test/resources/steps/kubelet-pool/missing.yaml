cluster: {masters-kubelet: {maxPods: 30}}
expect:
  change: the pool's kubelet configuration file is missing or differs
  ops: [write /var/lib/kha/settings/pool-b4d8aeecfa87/pool.conf 0600]
