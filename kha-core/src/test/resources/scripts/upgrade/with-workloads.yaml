# A restart of the kubelet would make the pod of the ReplicaSet unready.
use: without-workloads
answers:
  as_admin get pods *: printf 'owner=%s\n' Node ReplicaSet DaemonSet
calls: [kubeadm version -o short, ..., kubeadm upgrade node, kill -KILL kube-apiserver]
