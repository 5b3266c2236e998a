# plan: $2..
# Runs a command of kubeadm that upgrades this host to a version.
version=$1
shift
has=$(kubeadm version -o short)
[ "$has" = "$version" ] || fail "kubeadm is $has, not $version: give programs of $version in the definition"

# kubeadm refuses while a master is not Ready, as one is for a moment after a reboot.
nodes_ready() {
  local role states
  for role in master control-plane; do
    states=$(as_admin get nodes --no-headers -l "node-role.kubernetes.io/$role") || return
    ! grep NotReady <<<"$states" || return
  done
}
upgrade() {
  [ ! -e /etc/kubernetes/admin.conf ] || within 240 'not all masters are Ready' nodes_ready
  "$@"
}
guarded upgrade "$@"
rm -f /etc/kubernetes/super-admin.conf
