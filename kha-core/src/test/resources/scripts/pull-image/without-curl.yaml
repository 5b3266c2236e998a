# kubeadm fails at an image that the cluster does not need.
use: by-the-cri
answers:
  curl --version: exit 127
  kubeadm config images pull *: echo r.io/coredns:v1 sha256:1 >>/state/images; exit 1
calls: [..., kubeadm config images pull *, ...]
after: {/state/images: "r.io/old:1 sha256:0\nr.io/coredns:v1 sha256:1"}
