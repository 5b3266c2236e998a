# After k0sctl.yaml in github.com/slr71/deployments, which names no version and takes k0s's kube-router.
# Lost: the login, and k0s's konnectivity. The masters are nodes, which k0s's controllers are not.
# The source gives pods and services the same subnet, which kha refuses.
name: slr71
kubernetes: 1.36.2
masters: [{name: "con-[1:3]", address: "con-[1:3].example.org", port: 2222}]
workers:
  - {name: "worker-[1:7]", address: "worker-[1:7].example.org", port: 2222}
  - {name: "vice-[1:4]", address: "vice-[1:4].example.org", port: 2222}
pools:
  - {name: vice, hosts: ["vice-[1:4]"], labels: {vice: "true"}, taints: ["vice=only:NoSchedule"]}
etcd: {stacked: true}
endpoint: {existing: proxy.example.org, port: 6443}
network:
  manifest: https://raw.githubusercontent.com/cloudnativelabs/kube-router/v2.11.1/daemonset/kubeadm-kuberouter.yaml
  podSubnet: 10.42.0.0/16
pki: {kubeletServingCertificates: true}
addons:
  install:
    - {name: metrics-server, namespace: kube-system, repository: "https://kubernetes-sigs.github.io/metrics-server", chart: metrics-server, version: 3.13.0}
