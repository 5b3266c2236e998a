use: ordinary
arguments: [client]
files:
  /var/lib/kubelet/pki/kubelet-client-current.pem: null
  /etc/kubernetes/kubelet.conf: {mode: 600, text: "certificate-authority-data: b2xkCg==\nclient-certificate-data: YQ==\nclient-key-data: Yg==\n"}
calls: [systemctl try-restart kubelet]
after:
  /var/lib/kubelet/pki/kubelet-client-current.pem: {link: /var/lib/kubelet/pki/kubelet-client-kha.pem}
  /etc/kubernetes/kubelet.conf: |
    certificate-authority-data: b2xkCg==
    client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem
    client-key: /var/lib/kubelet/pki/kubelet-client-current.pem
  /state/kubelet: new
