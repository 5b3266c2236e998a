use: kubelet
restarting: w1
arguments: [client, server]
files:
  /var/lib/kubelet/pki/kubelet-client-current.pem: {link: /var/lib/kubelet/pki/kubelet-client-2025.pem}
  /var/lib/kubelet/pki/kubelet-client-2025.pem: expired
  /var/lib/kubelet/pki/kubelet-client-kha.pem: new
  /var/lib/kubelet/pki/kubelet-server-kha.pem: new
answers:
  systemctl try-restart kubelet: cat /var/lib/kubelet/pki/kubelet-client-current.pem >/state/kubelet
calls: [systemctl try-restart kubelet]
after:
  /var/lib/kubelet/pki/kubelet-client-current.pem: {link: /var/lib/kubelet/pki/kubelet-client-kha.pem}
  /var/lib/kubelet/pki/kubelet-server-current.pem: {link: /var/lib/kubelet/pki/kubelet-server-kha.pem}
  /state/kubelet: new
