given:
  m1: {files: {/etc/kubernetes/pki/ca.crt: {ca: one kubernetes}, /etc/kubernetes/pki/ca.key: {ca-key: one kubernetes, mode: "0600"}}}
  m2: {runs: {kubeadm-join: DONE 0}, files: {/etc/kubernetes/kubelet.conf: x, /var/lib/kha/node: ""}}
on: m2
expect:
  refused: {where: m2, what: the host is already a worker, remedy: names the host in .leaving}
