name: prod
kubernetes: 1.35.6
masters:
  - {address: 10.0.0.1, name: m1}
workers:
  - {address: 10.0.0.11, name: w1, port: 2222}
etcd:
  dataDir: /srv/etcd
  clientPort: 4001
  peerPort: 4002
endpoint:
  vip: 10.0.0.80
  'on': eth0
  port: 9443
  healthPort: 8099
  routerId: 77
network:
  flannel: 10.244.0.0/16
  nodePrefix: 25
  backend: host-gw
serviceSubnet: 10.112.0.0/16
dnsDomain: example.org
programs:
  apt: {uri: 'https://packages.example.org/k8s', unsigned: true}
images:
  repository: registry.example.org/k8s
  mirror: {docker.io: 'https://mirror.example.org'}
  login:
    registry.example.org:
      user: ops
      password: {secret: images.login.registry.example.org.password}
kubeadm:
  ignorePreflight:
    - Swap
  certSans:
    - api.example.org
  extraArgs:
    apiserver: {event-ttl: 2h}
  extraVolumes:
    apiserver:
      - {hostPath: /srv/a, mountPath: /a, readOnly: true}
  auditPolicy: |
    {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}
  encryptionKeys:
    - {secret: 'kubeadm.encryptionKeys[0]'}
  kubelet: {maxPods: 50}
  kubeProxy: {mode: nftables}
  kubectlUsers:
    - root
pki:
  leafValidity: 200d
  renewBefore: 20d
system:
  proxy:
    url: http://proxy.example.org:3128
    user: ops
    password: {secret: system.proxy.password}
maintenance:
  maxUnavailable: 25%
  drainTimeout: 3m
