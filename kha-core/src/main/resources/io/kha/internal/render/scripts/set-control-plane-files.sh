# plan: restart $1.. with a new manifest and the host's new files, and write kubeadm-config
# effect: restart $1..
# As set-control-plane. The earlier files of the host join the copy of kubeadm's, so that a failure takes both back.
change() {
  local before=/var/lib/kha/settings/files-before
  [ ! -d $before ] || cp -Rp $before/. /var/lib/kha/before-kubeadm
  sync -f /var/lib/kha/before-kubeadm
  for program; do replace_pod "$program" phase control-plane "${program#kube-}"; done
}
with_own_copy or_back change "$@"
within 180 'the ConfigMap kubeadm-config cannot be written' upload_config
