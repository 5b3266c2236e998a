# A kubelet that gets its certificate at once has no backoff, and keeps running.
arguments: [kubeadm, join]
answers:
  kubeadm join: echo 'This node has joined the cluster'
  systemctl restart kubelet: ''
calls: [kubeadm join]
output: has joined the cluster
