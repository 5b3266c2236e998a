# plan: $3.., and restart the control plane $1
# effect: restart kube-apiserver kube-controller-manager kube-scheduler
how=$1 names=$2
shift 2
change() {
  renew_each "$names" "$@"
  [ -e /var/lib/kha/rotation ] || return 0
  # kubeadm writes one CA only, and the next stage needs both.
  trusted=$(trusting)
  for name in $names; do [[ $name != *.conf ]] || edit "/etc/kubernetes/$name" "$trusted"; done
}
guarded change "$@"

# A stacked etcd reads its certificates for each connection, and needs no restart.
programs=(kube-apiserver kube-controller-manager kube-scheduler)
if [ "$how" = in-turn ]; then
  for program in "${programs[@]}"; do replace_pod "$program"; done
else
  # With expired certificates the kubelet may be down, and a stacked etcd has no quorum before most masters are done. So nothing waits.
  for program in "${programs[@]}"; do end "$program"; done
  # A kubelet waits up to five minutes before it starts a container that has failed often, but not after its own restart.
  systemctl try-restart kubelet
fi
