# After k0sctl.yaml in github.com/Commission-Web-FPMs/k8s-cluster.
# Lost: the login, certificates of 200 years, a drain's grace period, and k0s's konnectivity.
# The proxy on every node is nginx, not Envoy.
name: commission-web-fpms
kubernetes: 1.36.4
masters: ["10.6.0.[11:13]"]
mastersRunPods: true
etcd: {stacked: true}
endpoint: nodeProxy
network:
  manifest: https://raw.githubusercontent.com/cloudnativelabs/kube-router/v2.11.1/daemonset/kubeadm-kuberouter.yaml
  podSubnet: 10.244.0.0/16
maintenance: {drainTimeout: 5m}
pki: {kubeletServingCertificates: true}
addons:
  install:
    - {name: metrics-server, namespace: kube-system, repository: "https://kubernetes-sigs.github.io/metrics-server", chart: metrics-server, version: 3.13.0}
