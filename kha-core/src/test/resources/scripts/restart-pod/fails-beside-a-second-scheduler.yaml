# The user's pod is neither taken for the new one, nor quoted.
use: beside-a-second-scheduler
helpers: |
  pod_works() { ! grep -q io.kha/restarted "$2"; }
start: touch -d '1 hour' /var/log/pods/*second*/*/0.log
calls: []
exit: 1
output: 'kube-scheduler does not work after its restart: last words of kube-scheduler'
after:
  /etc/kubernetes/manifests/kube-scheduler.yaml: {has: io.kha/restarted}
