cluster: {programs: folder, own-network: 10.244.0.0/16}
inventory: {programs: [kubeadm, kubelet, kubectl, cni/bridge, cni/flannel, cni/portmap]}
done: [m1]
but:
  m1:
    files:
      /opt/cni/bin/calico: {sha256: other, mode: "0755"}
      /opt/cni/bin/bridge: {sha256: other, mode: "0755"}
      /opt/cni/bin/flannel: {sha256: other, mode: "0755"}
      /opt/cni/bin/portmap: {sha256: other, mode: "0755"}
expect:
  change: binaries are missing or not at the defined version
  ops: [write /opt/cni/bin/bridge 0755]
