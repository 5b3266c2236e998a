given:
  m1: {files: {/var/lib/kha/cluster: "prod\n", /etc/kubernetes/kubelet.conf: x, /var/lib/kha/node: ""}}
  m2: {files: {/var/lib/kha/cluster: "prod\n", /var/lib/kha/etcd-formed: ""}}
expect: satisfied
