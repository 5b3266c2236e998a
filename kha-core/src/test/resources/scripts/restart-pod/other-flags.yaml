# The kubelet starts a new pod, but that of another file.
use: control-plane
restarting: m1
arguments: [kube-scheduler]
helpers: |
  pod_works() { flags=(--kubeconfig=/etc/kubernetes/other.conf); }
calls: []
exit: 1
output: it runs without the --kubeconfig of /etc/kubernetes/manifests/kube-scheduler.yaml
after: {/etc/kubernetes/manifests/kube-scheduler.yaml: {has: io.kha/restarted}}
