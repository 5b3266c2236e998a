given:
  m1: {runs: {kubeadm-join: DONE 0}, files: {/etc/kubernetes/kubelet.conf: x, /var/lib/kha/node: ""}}
expect:
  refused: {where: m1, what: the host is already a worker, remedy: names the host in .leaving}
