# The first master of a cluster from before 1.17 has its certificate in the kubeconfig.
use: trust-new
arguments: [issue-new, 'cluster-ca,etcd-ca']
files:
  /var/lib/kubelet/pki/kubelet-server-kha.pem: new
  /etc/kubernetes/kubelet.conf: {mode: 600, text: "certificate-authority-data: b2xkCg==\nclient-certificate-data: YQ==\nclient-key-data: Yg==\n"}
calls: [systemctl restart kubelet, ...]
after:
  /etc/kubernetes/kubelet.conf: |
    certificate-authority-data: b2xkCm5ldwo=
    client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem
    client-key: /var/lib/kubelet/pki/kubelet-client-current.pem
  /var/lib/kubelet/pki/kubelet-client-current.pem: {link: /var/lib/kubelet/pki/kubelet-client-kha.pem}
  /var/lib/kubelet/pki/kubelet-server-current.pem: {link: /var/lib/kubelet/pki/kubelet-server-kha.pem}
  /state/kubelet: {}
