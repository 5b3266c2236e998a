# The kubeconfig trusts both authorities again after its renewal.
use: [control-plane, certificates]
restarting: m1
arguments: [apiserver admin.conf, admin.conf, kube-apiserver]
defining: {renew: [kubeadm, certs, renew]}
calls: [kubeadm certs renew apiserver, kubeadm certs renew admin.conf, as_master get --raw /readyz]
after:
  /etc/kubernetes/pki/apiserver.*: new
  /etc/kubernetes/admin.conf: "certificate-authority-data: Ym90aAo=\nclient: new"
  /etc/kubernetes/manifests/kube-apiserver.yaml: {has: io.kha/restarted}
