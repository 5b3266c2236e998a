cluster: {images: archives}
inventory: {archives: [["registry.example.org/shop/nginx:2"], ["registry.example.org/shop/etcd:v3.5.24"], ["nginx:1.28"]]}
on: w1
expect:
  change: images are missing
  ops:
    - "script images-expected: record the images that come next, and remove those that an interrupted run has left"
    - "load registry.example.org/shop/nginx:2"
    - "load registry.example.org/shop/etcd:v3.5.24"
    - "load nginx:1.28"
    - "script images-arrived: write the images to the disk"
    - write /var/lib/kha/pinned-images 0644
