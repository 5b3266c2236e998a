cluster: {images: archives}
inventory: {archives: [[registry.k8s.io/kube-apiserver:v1.36.2], [registry.k8s.io/pause:3.10, "nginx:1.28"]]}
expect:
  change: images are missing
  ops:
    - "script images-expected: record the images that come next, and remove those that an interrupted run has left"
    - "load registry.k8s.io/kube-apiserver:v1.36.2"
    - "load registry.k8s.io/pause:3.10, nginx:1.28"
    - "script images-arrived: write the images to the disk"
    - write /var/lib/kha/pinned-images 0644
