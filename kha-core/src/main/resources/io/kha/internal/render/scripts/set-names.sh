# plan: give the apiserver a certificate with the definition's names
issue() {
  rm -f /etc/kubernetes/pki/apiserver.{crt,key} # kubeadm keeps a certificate that exists
  phase certs apiserver
}
or_back issue
