cluster: {masters-kubelet: {maxPods: 30}}
expect:
  change: the file with these fields is missing or differs
  ops: [write /var/lib/kha/settings/pool-b4d8aeecfa87/pool.conf 0600]
