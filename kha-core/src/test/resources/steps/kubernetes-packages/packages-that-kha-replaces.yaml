cluster: {programs: folder}
given:
  w1: {packages: {kubeadm: 1.36.2-1.1, kubelet: 1.36.2-1.1}}
on: w1
expect:
  change: an update of the host could replace Kubernetes' binaries
  ops: ["script hold-packages: hold the packages kubeadm kubelet"]
