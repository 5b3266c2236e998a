cluster: {programs: apt}
given:
  m1:
    files: {/etc/apt/sources.list.d/kha-kubernetes.list: "deb https://pkgs.k8s.io/core:/stable:/v1.36/deb/ /\n"}
    packages: {kubeadm: 1.36.2-1.1 held, kubectl: 1.36.2-1.1 held, kubelet: 1.36.2-1.1 held, kubernetes-cni: 1.7.1-1.1}
    units: {kubelet.service: masked inactive}
expect:
  change: the kubelet is not enabled
  ops:
    - "systemd: unmask kubelet.service"
    - "systemd: enable kubelet.service"
