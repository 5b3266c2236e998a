cluster: {images: archives}
inventory: {archives: [["a.io/a:1", "a.io/b:1"], ["a.io/c:1"]]}
given: {m1: {images: ["a.io/a:1", "a.io/c:1", "a.io/b:2"]}}
expect:
  change: images are missing
  ops:
    - "script images-expected: record the images that come next, and remove those that an interrupted run has left"
    - "load a.io/a:1, a.io/b:1"
    - "script images-arrived: write the images to the disk"
    - write /var/lib/kha/pinned-images 0644
