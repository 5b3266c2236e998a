use: ordinary
helpers: |
  pod_works() { [[ $(<"$2") != *quota* ]]; }
answers: {systemctl restart kubelet: ''}
calls: [systemctl restart kubelet]
exit: 1
output: ['etcd does not work after its restart: last words of etcd', The settings of the host were rolled back.]
