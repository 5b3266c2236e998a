name: stacked
kubernetes: 1.35.6
masters:
  - 10.0.0.1
etcd:
  stacked: true
  extraArgs: {election-timeout: '2500'}
network:
  bridge: 10.244.0.0/16
programs:
  apt: {uri: 'https://packages.example.org/k8s'}
