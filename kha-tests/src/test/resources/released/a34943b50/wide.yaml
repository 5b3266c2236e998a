name: prod
kubernetes: 1.35.6
masters:
  - {address: 10.0.0.1, name: m1}
  - {address: 10.0.0.2, name: m2}
  - {address: 10.0.0.3, name: m3, port: 2222}
workers:
  - {address: 10.0.0.11, name: w1}
pools:
  - name: gpu
    hosts:
      - 10.0.0.21
    labels: {gpu: 'yes'}
    taints:
      - gpu=yes:NoSchedule
    holdVersion: true
leaving:
  - 10.0.0.12
outForRepair:
  - w1
etcd:
  dataDir: /srv/etcd
  extraArgs: {election-timeout: '2500'}
endpoint:
  vip: 10.0.0.80
  'on': eth0
  routerId: 77
network:
  chart:
    repository: oci://example.org/charts
    chart: network
    version: 1.0.0
    name: network
    values: {mode: 'on', pods: '{podSubnet}', ratio: 0.5}
    secretValue:
      key: {secret: network.chart.secretValue.key}
    publicValues:
      - mode
  podSubnet: 10.244.0.0/16
dns:
  replicas: 3
  zones:
    corp.example:
      - 10.0.0.53
addons:
  install:
    - manifests: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          selector: {matchLabels: {app: web}}
          strategy: {rollingUpdate: {maxUnavailable: 25%}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: web, image: "nginx:1.29", ports: [{containerPort: 80}]}]}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
      name: web
    - repository: https://charts.example.org
      chart: db
      version: 1.0.0
      name: db
      namespace: db
      values:
        auth: {enabled: true, user: shop}
        replicas: 2
      publicValues:
        - auth.user
images:
  mirror: {docker.io: 'https://mirror.example.org'}
  login:
    registry.example.org:
      user: ops
      password: {secret: images.login.registry.example.org.password}
kubeadm:
  certSans:
    - api.example.org
  extraArgs:
    apiserver: {event-ttl: 2h}
  oidc: {issuer: 'https://login.example.org', clientId: kubernetes}
  encryptionKeys:
    - {secret: 'kubeadm.encryptionKeys[0]'}
  kubelet: {maxPods: 50, serializeImagePulls: false}
pki:
  leafValidity: 200d
  renewBefore: 20d
hardening:
  cis:
    exempt:
      - db
system:
  files:
    /etc/motd:
      text: |
        a master
      mastersOnly: true
  hosts: {registry.example.org: 10.0.0.5}
maintenance:
  maxUnavailable: 25%
  beforeDrain:
    - {command: 'true'}
  snapshots: {every: 6h, keep: 3}
ssh:
  user: ops
  jump: ops@bastion.example.org
