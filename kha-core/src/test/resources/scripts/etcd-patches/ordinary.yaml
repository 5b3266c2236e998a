use: control-plane
using: quorum
restarting: m1
defining: {documents: [printf, '%s', 'kind: "InitConfiguration"']}
files:
  /etc/kubernetes/manifests/etcd.yaml: {mode: 600, text: "component: etcd\n- --data-dir=/etc/kubernetes/data\n"}
answers:
  kubeadm init phase etcd local --config /run/kha-settings.yaml: |
    printf '%s\n' 'component: etcd' 'cpu: 300m' '- --data-dir=/etc/kubernetes/data' >/etc/kubernetes/manifests/etcd.yaml
  systemctl restart kubelet: ''
calls: [kubeadm init phase etcd local *]
after:
  /etc/kubernetes/manifests/etcd.yaml: {has: 'cpu: 300m'}
  /run/kha-settings.yaml: {mode: 600}
