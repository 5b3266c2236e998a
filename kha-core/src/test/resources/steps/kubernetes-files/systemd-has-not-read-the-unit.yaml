cluster: {programs: folder}
inventory: {programs: [kubeadm, kubelet, kubectl]}
done: [m1]
but: {m1: {units: {kubelet.service: disabled stale}}}
expect:
  change: binaries are missing or not at the defined version
  ops: ["systemd: reload kubelet.service", "systemd: enable kubelet.service"]
