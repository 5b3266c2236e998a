# Clients have no other apiserver, so this one runs on while etcd restarts.
use: [worker, control-plane]
files:
  /etc/kubernetes/manifests/etcd.yaml: '- --cert-file=/etc/kubernetes/pki/etcd/server.crt'
answers:
  kubeadm upgrade node: |
    echo '[upgrade/staticpods] Preparing for "etcd" upgrade'
calls: [kubeadm version -o short, kubeadm upgrade node]
