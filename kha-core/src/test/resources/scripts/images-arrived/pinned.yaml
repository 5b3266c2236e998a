use: images
arguments: [containerd, r.io/new:1]
files:
  /var/lib/kha/images-arriving: "r.io/new:1\n"
  /var/lib/kha/pinned-images: "r.io/old:1\nr.io/pause:3\n"
  /state/images: "r.io/old:1 sha256:0\nr.io/new:1 sha256:1\nr.io/pause:3 sha256:2\nr.io/other:1 sha256:3\n"
answers:
  ctr -n k8s.io images label *: ''
calls:
  - containerd config dump
  - sync -f /data/containerd/
  - sync -f /var/lib/kha
  - ctr -n k8s.io images ls
  - ctr -n k8s.io images label r.io/old:1 io.cri-containerd.pinned=
  - ctr -n k8s.io images label r.io/new:1 io.cri-containerd.pinned=pinned
after: {/var/lib/kha/images-arriving: null}
