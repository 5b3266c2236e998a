name: prod
kubernetes: 1.35.6
masters:
  - {address: 10.0.0.1, name: m1}
pools:
  - name: gpu
    hosts:
      - 10.0.0.11
    labels: {gpu: 'yes'}
    taints:
      - gpu=yes:NoSchedule
    kubelet: {maxPods: 50}
mastersRunPods: true
etcd:
  stacked: true
endpoint: nodeProxy
network:
  flannel: 10.244.0.0/16
dns:
  replicas: 1
  zones:
    corp.example:
      - 10.0.0.53
addons:
  install:
    - manifests: |
        {apiVersion: v1, kind: ConfigMap, metadata: {name: web}}
      name: web
    - repository: https://charts.example.org
      chart: db
      version: 1.0.0
      name: db
      namespace: db
      values: {replicas: 2}
      secretValue:
        auth.password: {secret: 'addons.install[1].secretValue.auth.password'}
downloads: {}
system:
  files:
    /etc/motd:
      text: |
        prod
maintenance:
  snapshots: {every: 6h, keep: 3}
