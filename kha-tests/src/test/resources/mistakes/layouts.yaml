# Each replaces keys of checkout/cluster.yaml.
- {}
- endpoint: {vip: 10.0.0.80}
  etcd: {stacked: true}
  network: {bridge: 10.244.0.0/16}
- binaries: {}
  programs: null
  network: {bridge: 10.244.0.0/16}
  # A secret file of an apiserver from binaries would cost each plan a derivation of a key.
  kubeadm: {kubelet: {resolvConf: /etc/kubelet/resolv.conf}}
