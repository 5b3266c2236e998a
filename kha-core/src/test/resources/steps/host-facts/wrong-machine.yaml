inventory: {machines: {kubelet: aarch64, kubectl: x86_64, kubeadm: aarch64}}
expect:
  refused: {where: m1, what: "the host is x86_64, but kubeadm is for aarch64 (and 1 more)", remedy: provide binaries for x86_64}
