given: {m1: {commands: {kubeadm version -o short: "v1.36.2\n", kubelet --version: "Kubernetes v1.35.0\n"}, files: {/var/lib/kha/node: "", /etc/kubernetes/kubelet.conf: x}}}
expect:
  refused: {where: m1, what: "the node has Kubernetes 1.35.0, not 1.36.2", remedy: "let kha install the binaries"}
