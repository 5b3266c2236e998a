inventory: {machines: {kubelet: x86_64}}
given:
  m1: {commands: {"df -Pk *": {exit: 137}}}
expect: {unknown: "m1: cannot read the output of `df -Pk /var/lib/containerd /var/lib /var/lib/kubelet /var/lib/etcd`: it did not end within 20 s"}
