use: control-plane
restarting: m1
arguments: ['https://10.0.0.11:2379,https://10.0.0.12:2379', up]
functions: |
  manifest_kube-apiserver() { sed '/restarted:/d; s|--etcd-servers=.*|--etcd-servers=https://10.0.0.11:2379,https://10.0.0.12:2379|' /etc/kubernetes/manifests/kube-apiserver.yaml; }
files:
  /state/kubeadm-config: |
    apiServer:
      certSANs:
      - api.example.org
    etcd:
      external:
        endpoints:
        - https://10.0.0.11:2379
        keyFile: client.key
answers:
  as_admin -n kube-system get configmap kubeadm-config *: '[ ! -e /state/kubeadm-config ] || echo "$(</state/kubeadm-config)"'
  as_admin replace --validate=false -f -: printf %s "$input" >/state/kubeadm-config
calls:
  - as_admin -n kube-system get configmap kubeadm-config *
  - as_admin replace --validate=false -f -
  - as_master get --raw /readyz
after:
  /etc/kubernetes/manifests/kube-apiserver.yaml: {has: 'https://10.0.0.12:2379', lacks: restarted}
  /state/kubeadm-config: |
    apiServer:
      certSANs:
      - api.example.org
    etcd:
      external:
        endpoints:
        - https://10.0.0.11:2379
        - https://10.0.0.12:2379
        keyFile: client.key
again:
  calls: [as_admin -n kube-system get configmap kubeadm-config *, as_admin replace --validate=false -f -]
