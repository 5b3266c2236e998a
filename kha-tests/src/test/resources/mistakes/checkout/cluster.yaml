name: prod
kubernetes: 1.35.6
masters: [10.0.0.11]
workers: [10.0.0.21, 10.0.0.22]
pools:
  - {name: fast, hosts: [10.0.0.21], labels: {disk: ssd}, taints: ["zone=a:PreferNoSchedule"]}
  - {name: gpu, hosts: [10.0.0.22], taints: ["example.org/gpu=true:NoExecute"]}
network: {flannel: 10.244.0.0/16}
programs: {apt: {uri: "https://packages.example.org/k8s"}}
kubeadm:
  extraArgs: {apiserver: {encryption-provider-config: /etc/pki/own/encryption.yaml}}
  kubelet: {resolvConf: /etc/kubelet/resolv.conf}
system:
  files:
    /etc/ssh/sshd_config: {file: files/sshd_config}
    /etc/kubelet/resolv.conf: {text: nameserver 10.0.0.53}
    /etc/pki/own/encryption.yaml: {secret: {file: files/encryption.yaml}}
    /etc/shop/token: {secret: {secret: TOKEN}}
maintenance: {snapshots: {every: 1h, keep: 30}}
addons:
  helm: helm
  install:
    - {name: tools, manifests: tools}
    - {name: shop, chart: shop, namespace: shop, values: values.yaml, secretValue: {password: {secret: PASSWORD}}}
