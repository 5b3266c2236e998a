# After kubeone.yaml in github.com/baroxx/k8s-kubeone-vagrant.
# Lost: the login, Canal's MTU of 1450, which needs an edited manifest, and CoreDNS's disruption budget.
# The source's issuer has an http URL, which no apiserver takes.
name: baroxx
kubernetes: 1.27.5
masters: [10.3.0.12, 10.3.0.13]
workers: ["10.3.0.[14:16]"]
etcd: {stacked: true}
endpoint: {existing: 10.3.0.11, port: 6443}
network:
  manifest: https://raw.githubusercontent.com/projectcalico/calico/v3.26.1/manifests/canal.yaml
  podSubnet: 10.244.0.0/16
kubeadm:
  kubelet: {containerLogMaxSize: 100Mi, containerLogMaxFiles: 5}
  oidc:
    issuer: https://login.example.org/realms/staff
    clientId: kubernetes
    usernameClaim: sub
    usernamePrefix: "keycloak:"
    groupsClaim: groups
    groupsPrefix: "keycloak:"
pki: {kubeletServingCertificates: true}
addons:
  install:
    - name: node-local-dns
      namespace: kube-system
      chart: oci://ghcr.io/deliveryhero/helm-charts/node-local-dns
      version: 2.3.0
      values: {config: {dnsServer: 10.96.0.10}}
    - {name: metrics-server, namespace: kube-system, repository: "https://kubernetes-sigs.github.io/metrics-server", chart: metrics-server, version: 3.11.0}
