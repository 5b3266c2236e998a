# After config-sample.yaml in github.com/Cloud-devops-guru/k8s, with kubekey's defaults: IPVS and a DNS cache.
# Its Kubernetes needs an older Calico than those that kha takes by name, so that is a manifest.
# Lost: the login, a public address for SSH beside each private one, and the timer that renews certificates.
# The endpoint's name is only in the certificate. KubeSphere, an application, is left out.
name: cloud-devops-guru
kubernetes: 1.24.8
masters: [{name: master, address: 10.9.0.5}]
workers: [{name: "worker[1:2]", address: "10.9.0.[6:7]"}]
network:
  manifest: https://raw.githubusercontent.com/projectcalico/calico/v3.24.5/manifests/calico.yaml
  podSubnet: 192.168.0.0/18
serviceSubnet: 172.20.0.0/18
kubeadm:
  certSans: [lb.example.org]
  kubeProxy: {mode: ipvs}
  kubelet: {clusterDNS: [169.254.25.10]}
addons:
  install:
    - name: node-local-dns
      namespace: kube-system
      chart: oci://ghcr.io/deliveryhero/helm-charts/node-local-dns
      version: 2.3.0
      values: {config: {localDns: 169.254.25.10, dnsServer: 172.20.0.10}}
