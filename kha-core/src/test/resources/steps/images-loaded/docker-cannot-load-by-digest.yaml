cluster: {images: archives, kubernetes: 1.19.16, runtime: docker}
inventory: {archives: [["a.io/a@sha256:0000000000000000000000000000000000000000000000000000000000000000"]]}
expect:
  refused:
    where: m1
    what: "Docker cannot load an image under a name with a digest: a.io/a@sha256:0000000000000000000000000000000000000000000000000000000000000000"
    remedy: name the image by its tag and create the archive again, or use containerd
