# A master without a manifest pulls the image that kubeadm names.
command: [sh, -c, {template: etcd-image}, etcd-image]
arguments: [containerd, /var/lib/etcd, v1.36.2, r.example.org, etcdutl, a word]
answers:
  kubeadm config images list --kubernetes-version v1.36.2 --image-repository r.example.org: printf 'r.example.org/%s\n' pause:3.10 etcd:3.6.5-0
  ctr -n k8s.io images ls -q name==r.example.org/etcd:3.6.5-0: cat /state/image 2>/dev/null
  kubeadm config images pull --cri-socket unix:///run/containerd/containerd.sock --kubernetes-version v1.36.2 --image-repository r.example.org: echo etcd >/state/image
  ctr -n k8s.io run *: test -e /state/image
calls:
  - kubeadm config images list *
  - ctr -n k8s.io images ls *
  - kubeadm config images pull *
  - ctr -n k8s.io run --rm --cwd /var/lib/etcd --mount type=bind,src=/var/lib/etcd,dst=/var/lib/etcd,options=rbind:rw r.example.org/etcd:3.6.5-0 kha-etcd-* etcdutl 'a word'
after: {/state/image: etcd}
