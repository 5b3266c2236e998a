use: bundle
files:
  '/run/containerd/io.containerd.runtime.v2.task/k8s.io/:/config.json': |
    {"env":["A={\"annotations\":{\"io.kubernetes.cri.container-name\":\"etcd\",\"io.kubernetes.cri.container-type\":\"container\",\"io.kubernetes.cri.sandbox-name\":\"etcd-m1\",\"io.kubernetes.cri.sandbox-namespace\":\"kube-system\"}}"],"annotations":{"io.kubernetes.cri.container-name":"etcd","io.kubernetes.cri.container-type":"container","io.kubernetes.cri.sandbox-name":"etcd-m1","io.kubernetes.cri.sandbox-namespace":"default"}}
calls: [ctr -n k8s.io containers ls *, ctr -n k8s.io tasks ls]
output: <get><a key>
