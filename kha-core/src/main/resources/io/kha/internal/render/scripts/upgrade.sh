# plan: $2..
# effect: none: only a master restarts its pods, which its step declares
# Runs a command of kubeadm that upgrades this host to a version.
version=$1
shift
has=$(kubeadm version -o short)
[ "$has" = "$version" ] || fail "kubeadm is $has, not $version: provide binaries of $version in the definition"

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
  local old
  old=$(process kube-apiserver) || old=''
  { said=$({ "$@" | follow "$old" >&3; } 2>&1); } 3>&1 || fail "$said$(advice)"
}
# follow APISERVER: passes kubeadm's output on. Watches would keep the former apiserver, and the new one from starting, for half a minute.
follow() {
  local line old=$1
  while IFS= read -r line || [ -n "$line" ]; do
    printf '%s\n' "$line"
    case $line in
      *'Preparing for "etcd" upgrade'*) [ -z "${other_masters:-}" ] || end_etcd ;;
      *'Preparing for "kube-apiserver" upgrade'*) old=$(process kube-apiserver) || old='' ;;
      *'new manifest to "/etc/kubernetes/manifests/kube-apiserver.yaml"'*) [ -z "$old" ] || ended "$old" 12 ;;
    esac
  done
}
# The apiserver uses only this member, so it ends first, and its clients go to other masters. Otherwise their requests would hang,
# and so would the kubelet's before it starts the new etcd. Meanwhile kubeadm waits for the kubelet.
end_etcd() (
  trap "within 60 'the kubelet does not start' systemctl start kubelet" EXIT
  systemctl stop kubelet && end kube-apiserver && end etcd
)
# kubeadm names a flag of its own, which the user cannot pass.
advice() {
  local checks
  checks=$(sed -n 's/.*\[ERROR \([^]]*\)\].*/"\1"/p' <<<"$said" | sort -u | paste -sd , -)
  [ -z "$checks" ] || printf '\n%s' "To ignore these preflight errors, add to the definition: \`kubeadm: {ignorePreflight: [$checks]}\`"
}
# kubeadm copies the data of a stacked etcd, and never removes a copy. It has the Secrets as they were stored then.
! declare -F etcd_size >/dev/null || { size=$(etcd_size) && room "${size%%[!0-9]*}" /etc/kubernetes; } || exit
guarded upgrade "$@"
rm -rf --one-file-system /etc/kubernetes/tmp/kubeadm-backup-etcd-*
# The file stays if it was adopted, and for a static pod that mounts it, or its directory.
[ -e /var/lib/kha/settings/super-admin ] ||
  grep -qsE '^[^#]*/etc/kubernetes(/super-admin\.conf|/?([^-/.[:alnum:]]|$))' /etc/kubernetes/manifests/* || rm -f /etc/kubernetes/super-admin.conf
