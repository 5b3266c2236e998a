use: ordinary
helpers: |
  pod_works() { [[ $(<"$2") != *runAsUser* ]]; }
calls: [..., systemctl restart kubelet]
exit: 1
output: ['etcd does not work as the user etcd: last words of etcd', The settings of the host were rolled back.]
