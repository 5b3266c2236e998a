# After kubeone.yaml in github.com/kubermatic-labs/kubeone-oidc-auditlog-example, with a shorter audit policy.
# Lost: hosts from Terraform, the machine-controller that makes workers, and the cloud's storage driver.
# The worker stands for one that it would make. Dex, its ingress and cert-manager come from a script, and are left out.
name: kubermatic-labs
kubernetes: 1.25.6
masters: [{name: "control-plane-[1:3]", address: "10.7.0.[11:13]"}]
workers: [{name: worker-1, address: 10.7.0.21}]
etcd: {stacked: true}
endpoint: {existing: api.example.org, port: 6443}
network:
  manifest: https://raw.githubusercontent.com/projectcalico/calico/v3.24.5/manifests/canal.yaml
  podSubnet: 10.244.0.0/16
cloudProvider:
  external:
    controller:
      name: hccm
      namespace: kube-system
      repository: https://charts.hetzner.cloud
      chart: hcloud-cloud-controller-manager
      version: 1.19.0
      values: |
        env:
          HCLOUD_TOKEN: {valueFrom: null}
          HCLOUD_NETWORK_ROUTES_ENABLED: {value: "false"}
        networking:
          enabled: true
          network: {valueFrom: null, value: example}
      secretValue: {env.HCLOUD_TOKEN.value: {secret: hcloud-token}}
kubeadm:
  auditPolicy: |
    apiVersion: audit.k8s.io/v1
    kind: Policy
    omitStages: [RequestReceived]
    rules:
      - {level: RequestResponse, resources: [{group: "", resources: [pods]}]}
      - {level: Metadata}
  oidc:
    issuer: https://dex.example.org/dex
    clientId: kubernetes
    usernameClaim: preferred_username
    usernamePrefix: "oidc:"
    groupsClaim: groups
    groupsPrefix: "oidc:"
pki: {kubeletServingCertificates: true}
addons:
  install:
    - name: node-local-dns
      namespace: kube-system
      chart: oci://ghcr.io/deliveryhero/helm-charts/node-local-dns
      version: 2.3.0
      values: {config: {dnsServer: 10.96.0.10}}
    - {name: metrics-server, namespace: kube-system, repository: "https://kubernetes-sigs.github.io/metrics-server", chart: metrics-server, version: 3.8.3}
