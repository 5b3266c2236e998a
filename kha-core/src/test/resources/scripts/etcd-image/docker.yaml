use: bare-master
arguments: [docker, /var/lib/etcd, v1.20.2, '', etcdctl, version]
files: {/etc/kubernetes/manifests/etcd.yaml: "  - image: \"k8s.gcr.io/etcd:3.4.13-0\"\r\n"}
answers:
  docker run *:
calls: ['docker run --rm --network=none --entrypoint= --volume=/var/lib/etcd:/var/lib/etcd --workdir=/var/lib/etcd k8s.gcr.io/etcd:3.4.13-0 etcdctl version']
