# The kubelet is restarted only after its apiserver has answered.
use: api
restarting: m1
arguments: [kubeadm, join]
answers:
  kubeadm join: |
    echo '[kubelet-start] Starting the kubelet'
    for _ in {1..300}; do [ -e /tmp/restarted ] || _pause 0.01; done
    printf 'This node has joined the cluster'
  as_master get --raw /readyz: '[ -e /tmp/ready ]'
  systemctl restart kubelet: '[ -e /tmp/ready ] || : >/state/too-early; : >/tmp/restarted'
meanwhile: ': >/tmp/ready'
calls: [kubeadm join, as_master get --raw /readyz, systemctl restart kubelet]
output: Starting the kubelet*has joined the cluster
