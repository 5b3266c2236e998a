# A node of kubeadm has no kubeconfig for kube-proxy.
use: kubelet
restarting: w1
arguments: [/etc/kubernetes/kubelet.conf, /etc/kubernetes/kube-proxy.conf]
files:
  /etc/kubernetes/pki/ca.crt: "old\n"
  /etc/kubernetes/kubelet.conf: {mode: 600, text: "certificate-authority-data: b2xkCm5ldwo=\n"}
calls: []
after:
  /etc/kubernetes/kubelet.conf: {mode: '600', text: "certificate-authority-data: b2xkCg==\n"}
