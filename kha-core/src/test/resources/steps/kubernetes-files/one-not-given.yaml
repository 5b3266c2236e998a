cluster: {programs: folder}
inventory: {programs: [kubeadm, kubectl]}
expect:
  refused: {where: programs, what: kubelet is not in, remedy: directory or archive}
