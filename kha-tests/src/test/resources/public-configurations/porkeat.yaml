# After config-sample.yaml in github.com/PorKeat/kubesquare-infra.
# Lost: the login, and the tags of CoreDNS and pause. The VIP is keepalived's at port 8443, not kube-vip's.
name: porkeat
kubernetes: 1.34.3
masters: [{name: "master[1:3]", address: "10.8.0.[11:13]"}]
mastersRunPods: true
endpoint: {vip: 10.8.0.10}
network: {cilium: 1.19.1, podSubnet: 10.233.64.0/18}
serviceSubnet: 10.233.0.0/18
downloads:
  versions: {etcd: 3.6.5, helm: 3.18.5}
kubeadm:
  kubelet:
    systemReserved: {cpu: 500m, memory: 1Gi}
    kubeReserved: {cpu: 300m, memory: 500Mi}
    evictionHard: {memory.available: 500Mi, nodefs.available: 10%}
addons:
  install:
    - name: node-local-dns
      namespace: kube-system
      chart: oci://ghcr.io/deliveryhero/helm-charts/node-local-dns
      version: 2.3.0
      values: {config: {dnsServer: 10.233.0.10}}
