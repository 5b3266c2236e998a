# kubeadm's certificates and kubeconfigs on a master. As kubeadm does, a renewal leaves one authority in a kubeconfig.
files:
  /etc/kubernetes/pki/ca.crt: "both\n"
  /etc/kubernetes/pki/apiserver.crt: old
  /etc/kubernetes/pki/apiserver.key: {mode: 600, text: old}
  /etc/kubernetes/admin.conf: {mode: 600, text: "certificate-authority-data: b2xkCg==\nclient: old\n"}
  /var/lib/kubelet/: {}
answers:
  kubeadm certs renew apiserver: echo new >/etc/kubernetes/pki/apiserver.crt; echo new >/etc/kubernetes/pki/apiserver.key
  kubeadm certs renew admin.conf: |
    printf 'certificate-authority-data: bmV3Cg==\nclient: new\n' >/etc/kubernetes/admin.conf
