given:
  m1: {files: {/etc/kubernetes/kubelet.conf: x}}
expect:
  refused: {where: m1, what: that kha did not build, remedy: "`kubeadm reset --force` and remove etcd's data in /var/lib/etcd"}
