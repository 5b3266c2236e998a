# plan: write $1 into kubeadm-config and the manifest; the apiserver restarts
# Gives this master's apiserver another list of etcd members.
servers=$1 api=$2
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml

# kubeadm writes manifests from this ConfigMap at each join and upgrade, so the ConfigMap comes first.
tell_kubeadm() {
  local old
  old=$(as_admin -n kube-system get configmap kubeadm-config --ignore-not-found -o yaml) || return
  [ -z "$old" ] || awk -v servers="$servers" '
    listed && $1 == "-" { next }
    { print; listed = $0 ~ /^ *endpoints:$/ }
    listed { sub(/endpoints:/, ""); count = split(servers, urls, ","); for (i = 1; i <= count; i++) print $0 "- " urls[i] }
  ' <<<"$old" | as_admin replace --validate=false -f -
}
[ "$api" != up ] || within 120 'the ConfigMap kubeadm-config cannot be changed' tell_kubeadm

[ "$(grep -oe '--etcd-servers=.*' $manifest)" = "--etcd-servers=$servers" ] || replace_pod kube-apiserver
restarted() { grep -qzxF -e "--etcd-servers=$servers" "/proc/$(process kube-apiserver)/cmdline"; }
within 360 'the kubelet has not started the apiserver with the new list' restarted
# After a restore the old list may have no member that lives, so the API comes only now.
[ "$api" = up ] || within 240 'the ConfigMap kubeadm-config cannot be changed' tell_kubeadm
