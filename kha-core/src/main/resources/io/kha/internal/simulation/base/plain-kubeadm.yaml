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
    /etc/oidc/ca.crt: |
      -----BEGIN CERTIFICATE-----
      MIIBjzCCATWgAwIBAgIUfuabbGvqUasQ/gbLqJQRR4V49WYwCgYIKoZIzj0EAwIw
      HDEaMBgGA1UEAwwRbG9naW4uZXhhbXBsZS5vcmcwIBcNMjcwMTA0MDE0MTA0WhgP
      MjEyNjEyMTEwMTQxMDRaMBwxGjAYBgNVBAMMEWxvZ2luLmV4YW1wbGUub3JnMFkw
      EwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEMo+y90FlI9yM0NXnSDs5L/o48MeQXpKz
      YaqyWyQSw47DLh2PmDGuuvVBO9s6RxEi047CHBUVIGS4aTuqvjm0CqNTMFEwHQYD
      VR0OBBYEFCqxWzCSkddpDQboqzIO9YeG6YCPMB8GA1UdIwQYMBaAFCqxWzCSkddp
      DQboqzIO9YeG6YCPMA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSAAwRQIg
      fdq1m6n0b2bWnCWg/5+lG8OqGrBqAWwTDkDulYSGUIkCIQCtxyE0ghy8IcjugaVF
      cmBccdTbY5tw0oLKVd7QFpR5Tw==
      -----END CERTIFICATE-----
  nodes:
    /etc/default/kubelet: "KUBELET_EXTRA_ARGS=--max-pods=200\n"
    /etc/containerd/certs.d/docker.io/hosts.toml: "[host.\"https://mirror.example.org\"]\n"
    /etc/containerd/config.toml: |
      [plugins."io.containerd.grpc.v1.cri".registry]
        config_path = "/etc/containerd/certs.d"
