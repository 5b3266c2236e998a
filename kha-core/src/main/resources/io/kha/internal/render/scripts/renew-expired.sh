# plan: $1.., and have the kubelet start the control plane anew
# Renews kubeadm's certificates by the given command. Nothing waits for the API: a stacked etcd has no quorum before most masters are done.
renew() {
  local name
  for name in apiserver apiserver-kubelet-client front-proxy-client admin.conf controller-manager.conf scheduler.conf; do "$@" $name; done
  [ ! -e /etc/kubernetes/manifests/etcd.yaml ] || for name in etcd-{server,peer,healthcheck-client} apiserver-etcd-client; do "$@" "$name"; done
}
guarded renew "$@"
for program in kube-apiserver kube-controller-manager kube-scheduler; do end $program; done
# A kubelet waits up to five minutes before it starts a container that has failed often, but not after its own restart.
systemctl try-restart kubelet
