path: /apis/apps/v1/namespaces/kube-system/daemonsets/kube-flannel-ds
flannel:
  spec:
    selector: {matchLabels: {app: flannel}}
    template:
      metadata: {labels: {app: flannel}}
      spec: {hostNetwork: true, tolerations: [{operator: Exists}], containers: [{name: flannel, image: flannel}]}
edits:
  manifests:
    apiServer:
      extraArgs: {oidc-issuer-url: "https://login.example.org", oidc-client-id: kubernetes, oidc-ca-file: /etc/oidc/ca.crt}
      extraVolumes: [{name: oidc, hostPath: /etc/oidc/ca.crt, mountPath: /etc/oidc/ca.crt}]
    scheduler: {extraArgs: {bind-address: 0.0.0.0}}
  master:
    /etc/oidc/ca.crt: "the simulated CA of login.example.org\n"
  nodes:
    /etc/default/kubelet: "KUBELET_EXTRA_ARGS=--max-pods=200\n"
    /etc/containerd/certs.d/docker.io/hosts.toml: "[host.\"https://mirror.example.org\"]\n"
    /etc/containerd/config.toml: |
      [plugins."io.containerd.grpc.v1.cri".registry]
        config_path = "/etc/containerd/certs.d"
