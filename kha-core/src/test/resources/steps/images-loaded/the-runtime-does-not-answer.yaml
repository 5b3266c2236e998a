cluster: {images: archives}
inventory: {archives: [["nginx:1.28"], [registry.k8s.io/pause:3.10]]}
given: {m1: {images: unknown}}
expect:
  unknown: "m1: cannot read the images of containerd: the host gives no answer"
  bound:
    change: only missing images, which are known once the runtime runs
    ops:
      - "script images-expected: record the images that come next, and remove those that an interrupted run has left"
      - "load nginx:1.28"
      - "load registry.k8s.io/pause:3.10"
      - "script images-arrived: write the images to the disk"
      - write /var/lib/kha/pinned-images 0644
