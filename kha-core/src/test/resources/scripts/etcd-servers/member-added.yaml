use: control-plane
restarting: m1
arguments: ['https://10.0.0.11:2379,https://10.0.0.12:2379']
functions: |
  manifest_kube-apiserver() { sed '/restarted:/d; s|--etcd-servers=.*|--etcd-servers=https://10.0.0.11:2379,https://10.0.0.12:2379|' /etc/kubernetes/manifests/kube-apiserver.yaml; }
calls: [as_master get --raw /readyz]
after:
  /etc/kubernetes/manifests/kube-apiserver.yaml: {has: 'https://10.0.0.12:2379', lacks: restarted}
again:
  calls: []
