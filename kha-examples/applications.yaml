# yaml-language-server: $schema=../kha-core/src/main/resources/io/kha/cluster.schema.json
# A cluster with load balancer addresses, ingress, metrics and local volumes: see docs/guides/build/addons.md.
name: apps
kubernetes: 1.37.4
masters: [192.168.60.71, 192.168.60.72, 192.168.60.73]
workers: [192.168.60.81, 192.168.60.82]
endpoint: {vip: 192.168.60.80}
network: {bridge: 10.244.0.0/16}
etcd: {stacked: false}

# metrics-server checks the kubelets' certificates.
pki: {kubeletServingCertificates: true}

# The rest also works without this line.
hardening: cis

addons:
  install:
    - name: metallb
      repository: https://metallb.github.io/metallb
      chart: metallb
      version: 0.16.1
      namespace: metallb-system
      podSecurity: privileged # its speakers use the hosts' network
      values: {frrk8s: {enabled: false}} # only BGP needs it

    # Free addresses in the hosts' network.
    - name: addresses
      namespace: metallb-system
      manifests: |
        apiVersion: metallb.io/v1beta1
        kind: IPAddressPool
        metadata: {name: lan}
        spec: {addresses: [192.168.60.200-192.168.60.219]}
        ---
        apiVersion: metallb.io/v1beta1
        kind: L2Advertisement
        metadata: {name: lan}
        spec: {ipAddressPools: [lan]}

    - name: traefik
      repository: https://traefik.github.io/charts
      chart: traefik
      version: 40.2.0
      namespace: traefik
      podSecurity: restricted
      values:
        global: {checkNewVersion: false}
        service:
          annotations: {metallb.io/loadBalancerIPs: 192.168.60.200}

    - name: metrics-server
      repository: https://kubernetes-sigs.github.io/metrics-server
      chart: metrics-server
      version: 3.13.1
      namespace: kube-system

    - name: volumes
      manifests: https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.37/deploy/local-path-storage.yaml
      namespace: local-path-storage
      podSecurity: privileged # it starts pods that make folders on the hosts

    - {name: hello, manifests: hello.yaml, namespace: hello}
