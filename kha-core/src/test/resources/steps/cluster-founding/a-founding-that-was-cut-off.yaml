given:
  m1: {files: {/var/lib/kha/cluster: "prod\n", /etc/kubernetes/kubelet.conf: x}}
expect: satisfied
