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
        {apiVersion: v1, kind: ConfigMap, metadata: {name: site}}
      name: site
downloads: {}
maintenance:
  acceptPdbs:
    - shop/primary
