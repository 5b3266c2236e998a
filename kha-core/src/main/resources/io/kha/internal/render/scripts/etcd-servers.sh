# plan: write $1 into the manifest; the apiserver restarts
# effect: restart kube-apiserver
# Gives this master's apiserver another list of etcd members.
servers=$1
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml

[ "$(grep -oe '--etcd-servers=.*' $manifest)" = "--etcd-servers=$servers" ] || replace_pod kube-apiserver
restarted() { grep -qzxF -e "--etcd-servers=$servers" "/proc/$(process kube-apiserver)/cmdline"; }
within 360 'the kubelet has not started the apiserver with the new list' restarted
