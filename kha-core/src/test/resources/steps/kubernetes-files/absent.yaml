cluster: {programs: folder}
inventory: {programs: [kubeadm, kubelet, kubectl, cni/bridge, etcd, etcdctl]}
expect:
  change: binaries are missing or not at the defined version
  ops:
    - write /opt/cni/bin/bridge 0755
    - write /usr/bin/kubeadm 0755
    - write /usr/bin/kubectl 0755
    - write /usr/bin/kubelet 0755
    - write /etc/systemd/system/kubelet.service 0644
    - write /etc/systemd/system/kubelet.service.d/10-kubeadm.conf 0644
    - "systemd: reload kubelet.service"
    - "systemd: enable kubelet.service"
