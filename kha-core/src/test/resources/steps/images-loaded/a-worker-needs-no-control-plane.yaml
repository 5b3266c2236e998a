cluster: {images: archives}
inventory:
  archives:
    - ["k8s.gcr.io/kube-apiserver-amd64:v1.9.0"]
    - ["quay.io/coreos/etcd:v3.5.24"]
    - ["registry.k8s.io/kube-proxy:v1"]
on: w1
expect:
  change: images are missing
  ops:
    - "script images-expected: record the images that come next, and remove those that an interrupted run has left"
    - "load registry.k8s.io/kube-proxy:v1"
    - "script images-arrived: write the images to the disk"
    - write /var/lib/kha/pinned-images 0644
