cluster: {programs: folder}
inventory: {programs: [kubeadm, kubelet, kubectl]}
done: [m1]
but:
  m1: {files: {/usr/bin/kubectl: {sha256: other, mode: "0755"}, /usr/bin/kubelet: {mode: "0644"}}}
expect:
  change: binaries are missing or not at the defined version
  ops: [write /usr/bin/kubectl 0755, write /usr/bin/kubelet 0755]
