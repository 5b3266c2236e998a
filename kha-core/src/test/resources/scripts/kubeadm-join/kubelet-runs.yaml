# A join that is continued leaves the kubelet alone.
use: ordinary
answers:
  kubeadm join: echo 'This node has joined the cluster'
calls: [kubeadm join]
