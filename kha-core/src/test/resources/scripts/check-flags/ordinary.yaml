# The new version's image comes from the registry that has replaced k8s.gcr.io.
arguments: [containerd, kube-apiserver, v1.25.16, --v=2, '--oidc-username-prefix=our users']
files:
  /etc/kubernetes/manifests/kube-apiserver.yaml: "    image: k8s.gcr.io/kube-apiserver:v1.24.17\n"
answers:
  ctr -n k8s.io images ls -q name==registry.k8s.io/kube-apiserver:v1.25.16: |
    [ ! -e /state/pulled ] || echo "${6#name==}"
  kubeadm config images pull --kubernetes-version v1.25.16 --image-repository registry.k8s.io --cri-socket unix:///run/containerd/containerd.sock: touch /state/pulled
  ctr -n k8s.io run --rm * --version: echo Kubernetes v1.25.16
calls:
  - ctr -n k8s.io images ls *
  - kubeadm config images pull *
  - ctr -n k8s.io run --rm registry.k8s.io/kube-apiserver:v1.25.16 kha-flags-* kube-apiserver --version
  - ctr -n k8s.io run --rm registry.k8s.io/kube-apiserver:v1.25.16 kha-flags-* kube-apiserver --v=2 '--oidc-username-prefix=our users' --version
output: ''
after: {/state/pulled: ''}
again:
  calls: [ctr -n k8s.io images ls *, ctr -n k8s.io run *, ctr -n k8s.io run *]
