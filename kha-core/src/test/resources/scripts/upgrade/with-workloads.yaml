# A further restart of the kubelet would make the pod of the ReplicaSet unready.
use: without-workloads
answers:
  as_admin get pods *: printf 'owner=%s\n' 'Node kube-apiserver-m1 1' 'ReplicaSet web-x 2'
calls: [..., kill etcd, systemctl start kubelet, kill -KILL kube-apiserver]
