given:
  m1: {files: {/etc/kubernetes/pki/ca.crt: {ca: one kubernetes}, /etc/kubernetes/pki/ca.key: {ca-key: one kubernetes, mode: "0600"}}}
  w1: {runs: {kubeadm-join: DONE 0}, files: {/etc/kubernetes/kubelet.conf: x, /var/lib/kha/control-plane: ""}}
on: w1
expect:
  refused: {where: w1, what: the host is already a master, remedy: names the host in .leaving}
