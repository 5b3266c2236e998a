arguments: [containerd, kube-apiserver, v1.36.2, --v=2]
files:
  /etc/kubernetes/manifests/kube-apiserver.yaml: "    image: copies/kube-apiserver:v1.35.6\n"
answers:
  kubeadm config images pull * --image-repository docker.io/copies *: echo pulled
  ctr -n k8s.io images ls -q name==docker.io/copies/kube-apiserver:v1.36.2: echo there
  ctr -n k8s.io run --rm docker.io/copies/kube-apiserver:v1.36.2 * --version: echo Kubernetes v1.36.2
calls: [ctr -n k8s.io images ls *, ctr -n k8s.io run *, ctr -n k8s.io run *]
