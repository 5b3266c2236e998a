cluster: {kubernetes: 1.30.14, programs: folder}
inventory: {programs: [kubeadm, kubelet, kubectl]}
given: {m1: {commands: {crictl --version: "crictl version v1.30.0\n"}}}
expect:
  change: binaries are missing or not at the defined version
  ops:
    - write /usr/bin/kubeadm 0755
    - write /usr/bin/kubectl 0755
    - write /usr/bin/kubelet 0755
    - write /etc/systemd/system/kubelet.service 0644
    - write /etc/systemd/system/kubelet.service.d/10-kubeadm.conf 0644
    - "systemd: reload kubelet.service"
    - "systemd: enable kubelet.service"
