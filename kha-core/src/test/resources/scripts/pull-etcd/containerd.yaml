arguments: [containerd, '', v1.36.2, r.example.org]
answers:
  kubeadm config images list --kubernetes-version v1.36.2 --image-repository r.example.org: printf 'r.example.org/%s\n' pause:3.10 etcd:3.6.8-0
  ctr -n k8s.io images ls -q name==r.example.org/etcd:3.6.8-0: cat /state/image 2>/dev/null
  kubeadm config images pull --cri-socket unix:///run/containerd/containerd.sock --kubernetes-version v1.36.2 --image-repository r.example.org: echo etcd >/state/image
calls: [kubeadm config images list *, ctr -n k8s.io images ls *, kubeadm config images pull *]
after: {/state/image: etcd}
again:
  calls: [kubeadm config images list *, ctr -n k8s.io images ls *]
