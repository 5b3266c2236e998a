use: bundle
files:
  '/run/containerd/io.containerd.runtime.v2.task/k8s.io/:/config.json': null
  '/run/containerd/io.containerd.runtime.v2.task/k8s.io/ended/config.json': |
    {"annotations":{"io.kubernetes.cri.container-name":"etcd","io.kubernetes.cri.container-type":"container","io.kubernetes.cri.sandbox-name":"etcd-m1","io.kubernetes.cri.sandbox-namespace":"kube-system"}}
  '/run/containerd/io.containerd.runtime.v2.task/k8s.io/ended/init.pid': {link: /tmp/member.pid}
calls: [ctr -n k8s.io containers ls *, ctr -n k8s.io tasks ls]
output: <get><a key>
