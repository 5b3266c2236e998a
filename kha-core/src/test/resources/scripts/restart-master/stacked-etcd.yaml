use: ordinary
using: quorum
arguments: [kube-scheduler, kube-controller-manager, etcd]
files:
  /etc/kubernetes/manifests/etcd.yaml: |
    - etcd
    - --cert-file=/etc/kubernetes/pki/etcd/server.crt
calls: [..., kill kube-apiserver, kill etcd, systemctl start kubelet]
