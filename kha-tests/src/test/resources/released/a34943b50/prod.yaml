name: prod
kubernetes: 1.35.6
masters:
  - {address: 10.0.0.1, name: m1}
workers:
  - {address: 10.0.0.11, name: w1}
etcd:
  stacked: true
endpoint: nodeProxy
network:
  flannel: 10.244.0.0/16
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
system:
  files:
    /etc/motd:
      text: |
        a master
      mastersOnly: true
  hosts: {registry.example.org: 10.0.0.5}
