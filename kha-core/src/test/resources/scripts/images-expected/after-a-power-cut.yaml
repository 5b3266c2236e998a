# What came goes with its other names, its ended containers and the leases. What was there before stays.
use: images
arguments: [containerd, r.io/new:1]
files:
  /var/lib/kha/images-arriving: {mode: 600, text: "r.io/old:1 sha256:0\nr.io/new:1\n"}
  /state/images: "r.io/old:1 sha256:0\nsha256:a sha256:0\nr.io/new:1 sha256:1\nr.io/new@sha256:1 sha256:1\nsha256:b sha256:1\nr.io/other:1 sha256:2\n"
  /state/lease: "lease\n"
  /state/container: "ended\n"
answers:
  ctr -n k8s.io containers ls -q image=="r.io/new:1": real cat /state/container
  ctr -n k8s.io containers rm ended: ': >/state/container'
  ctr -n k8s.io leases ls -q *: real cat /state/lease
  ctr -n k8s.io leases rm --sync lease: ': >/state/lease'
calls: [..., ctr -n k8s.io containers rm ended, ..., ctr -n k8s.io leases rm --sync lease, ctr -n k8s.io images rm --sync r.io/new@sha256:1 sha256:b r.io/new:1, ...]
after:
  /state/images: "r.io/old:1 sha256:0\nsha256:a sha256:0\nr.io/other:1 sha256:2"
  /state/lease: ''
  /state/container: ''
  /var/lib/kha/images-arriving: r.io/new:1
  /run/kha-images-arriving: ''
