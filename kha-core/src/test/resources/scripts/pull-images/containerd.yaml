# kubeadm fails at an image that the cluster does not need, after it has pulled the others.
restarting: m1
arguments: [containerd]
defining: {documents: [printf, '%s', "imageRepository: r.example.org\n"]}
files: {/state/images: "r.example.org/kube-apiserver:v1.36.2\n"}
answers:
  kubeadm config images list --config /run/kha-settings.yaml: printf 'r.example.org/%s\n' kube-apiserver:v1.36.2 coredns:v1.13.1 etcd:3.6.5-0
  kubeadm config images pull --config /run/kha-settings.yaml: |
    printf 'r.example.org/%s\n' kube-apiserver:v1.36.2 coredns:v1.13.1 >/state/images
    echo 'failed to pull image "r.example.org/etcd:3.6.5-0"' >&2; exit 1
  ctr -n k8s.io images ls -q name==*: grep -xF "${6#name==}" /state/images || true
  docker image inspect *: grep -xF "$3" /state/images
calls:
  - kubeadm config images list *
  - ctr * name==r.example.org/kube-apiserver:v1.36.2
  - ctr * name==r.example.org/coredns:v1.13.1
  - kubeadm config images pull *
after:
  /run/kha-settings.yaml: {mode: 600, text: 'imageRepository: r.example.org'}
  /state/images: {has: coredns}
