use: kubelet
restarting: w1
arguments: [trust-new, cluster-ca]
files:
  /etc/kubernetes/pki/ca.crt: "old\nnew\n"
  /var/lib/kubelet/pki/kubelet-client-kha.pem: new
  /var/lib/kubelet/pki/kubelet-client-current.pem: {link: /var/lib/kubelet/pki/kubelet-client-2026.pem}
calls: [systemctl restart kubelet, systemctl show *, as_node * get lease w1 *, ...]
after:
  /etc/kubernetes/kubelet.conf: {has: "certificate-authority-data: b2xkCm5ldwo=\n    server: https://10.0.0.10:8443"}
  /state/kubelet: {}
