use: [hosted-control-plane, control-plane]
restarting: m1
arguments: [kube-scheduler]
calls: []
after:
  /etc/kubernetes/manifests/kube-scheduler.yaml: {has: io.kha/restarted}
