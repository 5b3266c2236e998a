use: containerd
answers:
  ctr -n k8s.io containers ls *:
calls: [ctr *, systemctl is-active *]
exit: 1
output: the static pod of etcd does not run
