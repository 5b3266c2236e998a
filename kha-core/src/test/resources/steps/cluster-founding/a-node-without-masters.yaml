given:
  m1: {files: {/var/lib/kha/cluster: "prod\n", /etc/kubernetes/kubelet.conf: x}}
expect:
  refused: {where: m1, what: "no master has that cluster any more", remedy: kha.restore}
