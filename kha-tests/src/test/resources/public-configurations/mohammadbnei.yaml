# After inventory/ukubi in github.com/MohammadBnei/infra-bootstrap, with the Cilium of its kubespray.
# Lost: the login, the second MetalLB controller, etcd's port for metrics, labels of zones, and krew. The DNS cache asks
# the nodes' name servers and not the upstream ones, which CoreDNS asks in any order.
# The VIP is keepalived's at port 8443, not kube-vip's at 6443.
name: mohammadbnei
kubernetes: 1.35.4
masters: [{name: "cp-[1:3]", address: "10.10.0.[11:13]"}]
workers: [{name: "worker-[1:2]", address: "10.10.0.[21:22]"}]
mastersRunPods: true
etcd: {stacked: true}
endpoint: {vip: 10.10.0.10}
network:
  cilium: 1.19.3
  podSubnet: 10.233.64.0/18
  values:
    cni: {chainingMode: portmap}
    devices: [eth0]
    encryption: {enabled: true, type: wireguard}
    hubble:
      relay: {enabled: true}
      ui: {enabled: true}
      metrics: {enabled: [dns, drop, tcp, flow, icmp]}
serviceSubnet: 10.233.0.0/18
dns: {upstream: [10.10.0.53, 10.10.0.54]}
kubeadm:
  certSans: [k8s.example.org]
  kubelet: {failSwapOn: false, clusterDNS: [169.254.25.10]}
  kubeProxy: {mode: ipvs, ipvs: {strictARP: true}, metricsBindAddress: "0.0.0.0:10249"}
addons:
  install:
    - {name: gateway-api, manifests: "https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.0/standard-install.yaml"}
    - name: node-local-dns
      namespace: kube-system
      chart: oci://ghcr.io/deliveryhero/helm-charts/node-local-dns
      version: 2.3.0
      values: {config: {localDns: 169.254.25.10, dnsServer: 10.233.0.10}}
    - {name: metallb, namespace: metallb-system, repository: "https://metallb.github.io/metallb", chart: metallb, version: 0.15.2}
    - name: addresses
      namespace: metallb-system
      manifests: |
        apiVersion: metallb.io/v1beta1
        kind: IPAddressPool
        metadata: {name: primary}
        spec: {addresses: [10.10.0.233-10.10.0.250]}
        ---
        apiVersion: metallb.io/v1beta1
        kind: L2Advertisement
        metadata: {name: primary}
