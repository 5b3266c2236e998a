# The controller manager of a new cluster takes seconds to sign the first certificate.
use: worker
functions: |
  kubeadm() { command kubeadm "$@" && SECONDS=$((SECONDS + 5)); }
calls: [kubeadm join, systemctl restart kubelet]
