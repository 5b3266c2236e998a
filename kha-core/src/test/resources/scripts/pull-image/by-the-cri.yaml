use: images
arguments: [coredns, need, cri, v1.36.2, r.io]
answers:
  kubeadm config images list --kubernetes-version v1.36.2 --image-repository r.io: printf 'r.io/%s\n' coredns:v1 pause:3
  curl --version: 'echo "Features: HTTP2"'
  curl -q *PullImage: |
    real grep -qx r.io/coredns:v1 /var/lib/kha/images-arriving
    [ "$(real od -An -tx1 -N9)" != ' 00 00 00 00 13 0a 11 0a 0f' ] || echo r.io/coredns:v1 sha256:1 >>/state/images
calls: [..., curl -q *PullImage, containerd config dump, sync -f /data/containerd/, ...]
after: {/state/images: "r.io/old:1 sha256:0\nr.io/coredns:v1 sha256:1"}
again:
  calls: [kubeadm config images list *, ctr -n k8s.io images ls, containerd config dump, ...]
reliable: {curl --version: then kubeadm pulls as in the case without-curl}
