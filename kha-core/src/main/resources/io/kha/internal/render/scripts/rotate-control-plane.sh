# plan: bring kubeadm's certificates and kubeconfigs to this stage, and restart $3..
# effect: restart $3..
names=$1 kubeconfigs=$2
shift 2
trusted=$(trusting)
change() {
  renew_each "$names" renew
  for name in $kubeconfigs; do edit "/etc/kubernetes/$name" "$trusted"; done # after kubeadm, which writes one CA only
}
guarded change
for program; do replace_pod "$program"; done
