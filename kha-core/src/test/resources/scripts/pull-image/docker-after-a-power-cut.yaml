use: by-the-cri
arguments: [coredns, need, docker, v1.36.2, r.io]
files: {/var/lib/kha/images-arriving: "r.io/coredns:v1\n"}
answers:
  docker pull r.io/coredns:v1: forget r.io/coredns:v1; echo r.io/coredns:v1 sha256:1 >>/state/images
calls: [docker pull *, docker images *, docker ps *, docker rmi --force r.io/coredns:v1, ..., docker pull *, ...]
after:
  /state/images: "r.io/old:1 sha256:0\nr.io/coredns:v1 sha256:1"
  /var/lib/kha/images-arriving: null
