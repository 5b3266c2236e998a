# plan: restart $1.. with a new manifest, and write kubeadm-config
# effect: restart $1..
change() {
  local before=/var/lib/kha/settings/files-before
  # The earlier versions of the files that these programs read join the copy, so that a failure rolls them back too.
  [ ! -d $before ] || cp -Rp $before/. /var/lib/kha/before-kubeadm
  sync -f /var/lib/kha/before-kubeadm
  for program; do replace_pod "$program" phase control-plane "${program#kube-}"; done
}
or_back change "$@"
# Joins and upgrades write manifests from this ConfigMap, so it gets only what has run.
within 180 'the ConfigMap kubeadm-config cannot be written' upload_config
