use: begin
arguments: [stop, pod, kube-scheduler]
files: {/run/kha-drill-kube-scheduler: '1000', /etc/kubernetes/manifests/kube-scheduler.yaml: the manifest}
start: spawn kube-scheduler --kubeconfig=/etc/kubernetes/scheduler.conf
helpers: |
  sleep() { i=$((i + 100)); }
calls: []
exit: 1
output: kube-scheduler still runs without its manifest
after: {/etc/kubernetes/manifests/kube-scheduler.yaml: null, /etc/kubernetes/kha-drill-kube-scheduler.yaml: the manifest}
