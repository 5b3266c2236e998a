# A renewed kubeconfig has both CAs.
use: expired
files:
  /var/lib/kha/rotation: TRUST_BOTH done
  /etc/kubernetes/pki/ca.crt: "both\n"
calls: [..., systemctl try-restart kubelet]
after:
  /etc/kubernetes/pki/apiserver.*: new
  /etc/kubernetes/admin.conf: "certificate-authority-data: Ym90aAo=\nclient: new"
