# After k0sctl.yaml in github.com/fiaisis/k8s, which leaves the network to its user.
# Lost: the login, and k0s's konnectivity. The masters are nodes, which k0s's controllers are not.
name: fiaisis
kubernetes: 1.24.7
masters: ["10.1.0.[11:13]"]
workers: ["10.1.0.[21:25]"]
etcd: {stacked: true}
endpoint: {existing: 10.1.0.10, port: 6443}
network: {none: 10.244.0.0/16}
pki: {kubeletServingCertificates: true}
addons:
  install:
    - {name: metrics-server, namespace: kube-system, repository: "https://kubernetes-sigs.github.io/metrics-server", chart: metrics-server, version: 3.8.2, wait: false}
