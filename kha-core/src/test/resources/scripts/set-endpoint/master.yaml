# The controller-manager uses its master's own apiserver, and is left alone.
use: [control-plane, kubelet]
restarting: m1
arguments: ['10.0.0.10:8443']
files:
  /etc/kubernetes/admin.conf: {mode: 600, text: "server: https://10.0.0.11:6443\n"}
  /etc/kubernetes/kubelet.conf: {mode: 600, text: "server: https://10.0.0.9:8443\n"}
  /etc/kubernetes/scheduler.conf: {mode: 600, text: "server: https://10.0.0.9:8443\n"}
  /etc/kubernetes/controller-manager.conf: {mode: 600, text: "server: https://10.0.0.11:6443\n"}
  /state/cluster-info: "server: https://10.0.0.9:8443\n"
answers:
  as_master -n kube-public get configmap cluster-info *: echo "$(</state/cluster-info)"
  as_master replace --validate=false -f -: printf %s "$input" >/state/cluster-info
calls:
  - as_node -n kube-node-lease get lease m1 *
  - as_master -n kube-public get configmap cluster-info *
  - as_master replace --validate=false -f -
  - systemctl restart kubelet
  - ...
after:
  /etc/kubernetes/admin.conf: 'server: https://10.0.0.10:8443'
  /etc/kubernetes/kubelet.conf: 'server: https://10.0.0.10:8443'
  /etc/kubernetes/scheduler.conf: 'server: https://10.0.0.10:8443'
  /etc/kubernetes/manifests/kube-scheduler.yaml: {has: io.kha/restarted}
  /state/cluster-info: 'server: https://10.0.0.10:8443'
  /state/kubelet: {}
