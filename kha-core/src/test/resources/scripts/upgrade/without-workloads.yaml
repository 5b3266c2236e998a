# The kubelet and the other clients on this host end only after the apiserver has closed its port.
use: apiserver-lingers
files: {/etc/kubernetes/admin.conf: {mode: 600, text: old}}
start: |
  for program in kube-controller-manager kube-scheduler; do finish $program; done
  static_pods
answers:
  ss -ltnp: |
    now; running kube-apiserver; ((now > 8)) || echo "LISTEN *:6443 users:((\"kube-apiserver\",pid=$pid,fd=3))"
  systemctl stop kubelet: 'now; ((now > 8)) && : >/state/kubelet-stopped'
  systemctl start kubelet: rm -f /state/kubelet-stopped
calls:
  - ...
  - kubeadm upgrade node
  - ss -ltnp
  - systemctl stop kubelet
  - kill kube-controller-manager
  - kill kube-scheduler
  - kill -KILL kube-apiserver
  - systemctl start kubelet
