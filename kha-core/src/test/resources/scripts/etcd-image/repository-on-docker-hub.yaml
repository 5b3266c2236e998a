command: [sh, -c, {template: etcd-image}, etcd-image]
arguments: [containerd, /var/lib/etcd, v1.36.2, copies, etcdutl]
files:
  /etc/kubernetes/manifests/etcd.yaml: "    image: copies/etcd:3.6.5-0\n"
answers:
  ctr -n k8s.io images ls -q name==docker.io/copies/etcd:3.6.5-0: echo there
  ctr -n k8s.io run *: echo ran
calls: [ctr -n k8s.io images ls *, ctr -n k8s.io run * docker.io/copies/etcd:3.6.5-0 kha-etcd-* etcdutl]
