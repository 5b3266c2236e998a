# An image that runs stays, and so do the names of one that has an earlier tag.
use: images
arguments: [containerd, r.io/new:1]
files:
  /var/lib/kha/images-arriving: {mode: 600, text: "r.io/used:1\nr.io/same:1\nr.io/new:1\n"}
  /state/images: "r.io/old:1 sha256:0\nr.io/same:1 sha256:0\nsha256:a sha256:0\nr.io/used:1 sha256:3\nsha256:c sha256:3\nr.io/new:1 sha256:1\n"
calls: [..., ctr -n k8s.io images rm --sync r.io/new:1, ...]
after:
  /state/images: "r.io/old:1 sha256:0\nr.io/same:1 sha256:0\nsha256:a sha256:0\nr.io/used:1 sha256:3\nsha256:c sha256:3"
  /var/lib/kha/images-arriving: r.io/new:1
  /run/kha-images-arriving: ''
