# A StatefulSet named etcd in kube-system has the labels of kubeadm's pod.
use: containerd
start: uid_of_pod=0b5e8f3a-6c1d-4e2f-9a7b-3c4d5e6f7a8b spawn etcd
answers:
  ctr -n k8s.io tasks ls: each=$(grep -l 'of a user' /tmp/.process-* | tail -n 1); echo "current ${each##*-} RUNNING"
calls: [ctr -n k8s.io containers ls *, ctr -n k8s.io tasks ls]
exit: 1
output: the static pod of etcd does not run
