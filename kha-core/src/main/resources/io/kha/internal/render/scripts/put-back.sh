# plan: take $1.. from the copy that was made before kubeadm changed them
# effect: restart kubelet
for file; do
  cp -p "/var/lib/kha/before-kubeadm$file" "$file"
  sync "$file" "${file%/*}"
done
# A kubelet waits up to five minutes before it starts a container that has failed often, but not after its own restart.
systemctl try-restart kubelet
# The steps that follow may need this apiserver. If it needs one of them, the step that waits for it later tells.
# shellcheck disable=SC2154 # HostScript sets the path
[ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || (within 120 'the apiserver is not ready yet' as_master get --raw "$readiness") || true
