use: trust-new
helpers: |
  pod_works() { [[ $(<"$2") != *restarted* ]]; }
calls: [kill kube-apiserver]
exit: 1
output: 'etcd does not work after its restart: last words of etcd'
after: {/etc/kubernetes/manifests/etcd.yaml: {has: io.kha/restarted}}
