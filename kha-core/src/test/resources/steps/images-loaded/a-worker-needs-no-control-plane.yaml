cluster: {images: archives}
inventory:
  archives:
    - ["k8s.gcr.io/kube-apiserver-amd64:v1.9.0"]
    - ["quay.io/coreos/etcd:v3.5.24"]
    - ["registry.k8s.io/kube-proxy:v1"]
on: w1
expect:
  change: images are missing
  ops: ["load registry.k8s.io/kube-proxy:v1"]
