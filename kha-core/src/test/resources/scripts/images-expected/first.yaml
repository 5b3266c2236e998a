use: images
arguments: [containerd, r.io/old:1, nginx:1]
calls: [ctr -n k8s.io images ls, sync *, sync *]
after:
  /var/lib/kha/images-arriving: {mode: 600, text: "r.io/old:1 sha256:0\ndocker.io/library/nginx:1"}
  /run/kha-images-arriving: ''
