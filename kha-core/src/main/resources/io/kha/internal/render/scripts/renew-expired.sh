# plan: renew kubeadm's expired certificates, and have the kubelet start the control plane anew
# Nothing here waits for the API: a stacked etcd has no quorum before most masters have their certificates.
renew_all() {
  local name
  for name; do renew "$name"; done
}
guarded renew_all "$@"
for program in kube-apiserver kube-controller-manager kube-scheduler; do end $program; done
# A kubelet waits up to five minutes before it starts a container that has failed often, but not after its own restart.
systemctl try-restart kubelet
