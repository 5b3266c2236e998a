cluster: {apt: {key: "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nabc\n-----END PGP PUBLIC KEY BLOCK-----\n"}}
given:
  m1: {files: {/etc/apt/sources.list: "deb-src [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v1.36/deb/ /\n"}}
expect:
  change: packages are missing, have another version, or are not held
  ops:
    - write /etc/apt/sources.list.d/kha-kubernetes.list 0644
    - "apt install kubeadm=1.36.2-* kubectl=1.36.2-* kubelet=1.36.2-* (held), after apt update of /etc/apt/sources.list.d/kha-kubernetes.list"
    - apt install kubernetes-cni
    - "systemd: enable kubelet.service"
  contents:
    /etc/apt/sources.list.d/kha-kubernetes.list: "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v1.36/deb/ /\n"
