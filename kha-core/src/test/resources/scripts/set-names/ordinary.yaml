use: certificates
restarting: m1
defining: {documents: [printf, '%s', 'certSANs: [api.example.org]']}
answers:
  kubeadm init phase certs apiserver --config /run/kha-settings.yaml: |
    cd /etc/kubernetes/pki
    [ -e apiserver.crt ] || { echo "$(</run/kha-settings.yaml)" >apiserver.crt; umask 077; echo new >apiserver.key; }
  systemctl restart kubelet: ''
calls: [kubeadm init phase certs apiserver *]
after:
  /etc/kubernetes/pki/apiserver.crt: {has: api.example.org}
  /etc/kubernetes/pki/apiserver.key: new
  /run/kha-settings.yaml: {mode: 600}
