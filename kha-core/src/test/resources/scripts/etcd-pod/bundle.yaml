# The id is a colon, which the cgroup file of any process contains.
use: containerd
files:
  '/run/containerd/io.containerd.runtime.v2.task/k8s.io/:/config.json': |
    {"annotations":{"io.kubernetes.cri.container-name":"etcd","io.kubernetes.cri.container-type":"container","io.kubernetes.cri.sandbox-name":"etcd-m1","io.kubernetes.cri.sandbox-namespace":"kube-system"}}
  '/run/containerd/io.containerd.runtime.v2.task/k8s.io/:/init.pid': {link: /tmp/member.pid}
start: running etcd; printf %s "$pid" >/tmp/member.pid
calls: []
output: <get><a key>
