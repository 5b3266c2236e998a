given: {m1: {commands: {kubeadm version -o short: "v1.38.0\n", kubelet --version: "Kubernetes v1.36.2\n"}}}
expect:
  refused: {where: m1, what: "kubeadm is v1.38.0, but the definition needs v1.36.2: kubeadm only installs its own minor version or the one before", remedy: install this version}
