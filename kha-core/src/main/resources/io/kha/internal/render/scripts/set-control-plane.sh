# plan: restart $1.. with a new manifest, and write kubeadm-config
# effect: restart $1..
change() { for program; do replace_pod "$program" phase control-plane "${program#kube-}"; done; }
with_own_copy or_back change "$@"
# Joins and upgrades write manifests from this ConfigMap, so it gets only what has run.
within 180 'the ConfigMap kubeadm-config cannot be written' upload_config
