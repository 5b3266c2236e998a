# The kubelet is restarted only after its apiserver has answered.
use: api
restarting: m1
arguments: [kubeadm, join]
start: spawn kubeadm join --config /etc/kubernetes/kha-join.yaml
answers:
  kubeadm join: printf '%s\n%s' '[kubelet-start] Starting the kubelet' 'This node has joined the cluster'
  as_master get --raw /readyz: '[ -e /tmp/ready ]'
  systemctl restart kubelet: '[ -e /tmp/ready ] || : >/state/too-early'
meanwhile: ': >/tmp/ready'
calls: [kubeadm join, as_master get --raw /readyz, systemctl restart kubelet]
output: Starting the kubelet*has joined the cluster
