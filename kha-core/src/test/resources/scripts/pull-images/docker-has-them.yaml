use: containerd
arguments: [docker]
files: {/state/images: "r.example.org/kube-apiserver:v1.36.2\nr.example.org/coredns:v1.13.1\n"}
calls: [kubeadm config images list *, docker image inspect */kube-apiserver:v1.36.2, docker image inspect */coredns:v1.13.1]
after: {/run/kha-settings.yaml: {}}
