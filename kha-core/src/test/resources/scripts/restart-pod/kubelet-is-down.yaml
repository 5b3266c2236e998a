# The pod that was there before does not count, although it works.
use: control-plane
restarting: m1
arguments: [kube-scheduler]
files: {/state/kubelet-stopped: ''}
calls: []
exit: 1
output: 'kube-scheduler does not work after its restart: last words of kube-scheduler'
after: {/etc/kubernetes/manifests/kube-scheduler.yaml: {has: io.kha/restarted}}
