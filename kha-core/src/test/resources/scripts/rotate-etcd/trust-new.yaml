use: control-plane
using: quorum
restarting: m1
arguments: [trust-new, etcd-ca]
defining: {renew: [kubeadm, certs, renew]}
files:
  /etc/kubernetes/manifests/etcd.yaml:
    mode: 600
    text: "  labels:\n    component: etcd\n    - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt\n"
calls: [kill kube-apiserver]
after:
  /etc/kubernetes/manifests/etcd.yaml: {has: "component: etcd\n    io.kha/restarted: \"*\"\n    - --trusted"}
