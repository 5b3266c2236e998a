# plan: $2..
# effect: none: only a master restarts its pods, which its step declares
# Runs a command of kubeadm that upgrades this host to a version. On a master, $master is its name.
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
  local pods=''
  [ ! -e /etc/kubernetes/admin.conf ] || within 240 'not all masters are Ready' nodes_ready
  if [ -n "${master:-}" ]; then
    within 60 'the API does not list the pods' as_admin get pods --all-namespaces --field-selector "spec.nodeName=$master,status.phase=Running" \
      -o 'jsonpath={range .items[*]}owner={.metadata.ownerReferences[0].kind} {.metadata.name} {.metadata.uid}{"\n"}{end}'
    pods=$said
  fi
  { said=$({ { echo $BASHPID && exec "$@"; } | follow >&3; } 2>&1); } 3>&1 || fail "$said$(advice)"
}
has_workloads() { grep '^owner=' <<<"$pods" | grep -vE '^owner=(Node|DaemonSet) ' >/dev/null; }

# follow: passes kubeadm's output on, and shortens its waits for the kubelet. The first line is kubeadm's process.
follow() {
  local kubeadm line old restarted='' manifest=/etc/kubernetes/manifests/etcd.yaml running=''
  read -r kubeadm
  [ ! -e $manifest ] || running=$(<"$manifest")
  old=$(process kube-apiserver) || old=''
  while IFS= read -r line || [ -n "$line" ]; do
    printf '%s\n' "$line"
    case $line in
      *'Preparing for "etcd" upgrade'*) [ -z "${other_masters:-}" ] || { end_etcd && restarted=yes; } ;;
      *'Preparing for "kube-apiserver" upgrade'*) old=$(process kube-apiserver) || old='' ;;
      *'new manifest to "/etc/kubernetes/manifests/kube-apiserver.yaml"'*)
        # A restart of the kubelet makes the node's pods unready until their next probe, so a master with workloads waits instead.
        if [[ -n $old && -n $restarted ]] && ! has_workloads; then end_again "$old"; elif [ -n "$old" ]; then ended "$old" 12; fi
        ;;
      *'new manifest to "/etc/kubernetes/manifests/kube-controller-manager.yaml"'*) wake_kubelet kube-controller-manager ;;
      *'new manifest to "/etc/kubernetes/manifests/kube-scheduler.yaml"'*) wake_kubelet kube-scheduler ;;
    esac
  done
}
# end_again APISERVER: ends the one that has just restarted with etcd. Only this host's programs watch it, so without them it ends by itself.
# The kubelet's restart also ends its backoff from that apiserver, which would hide the new pod from kubeadm for up to a minute.
end_again() (
  trap "within 60 'the kubelet does not start' systemctl start kubelet" EXIT
  (within 12 '' port_closed "$1") 2>/dev/null || true # a long shutdown delay is waited for below
  systemctl stop kubelet || { ended "$1" 8; exit; }
  end kube-controller-manager
  end kube-scheduler
  ended "$1" 8
  delete_mirror_pod kube-apiserver
)
port_closed() {
  local listening
  listening=$(ss -ltnp) && [[ $listening != *"pid=$1,"* ]]
}

# mirror_pod PROGRAM: prints the UID that its mirror pod had before the upgrade.
mirror_pod() { awk -v name="$1-${master:-}" '$1 == "owner=Node" && $2 == name { print $3 }' <<<"$pods"; }

# A kubelet that starts creates a missing mirror pod at once, but may take 90 s to replace an outdated one. This only saves time.
delete_mirror_pod() {
  local uid
  uid=$(mirror_pod "$1")
  [ -z "$uid" ] || as_admin --request-timeout 3s delete --raw "/api/v1/namespaces/kube-system/pods/$1-$master" -f - &>/dev/null \
    <<<"{\"gracePeriodSeconds\": 0, \"preconditions\": {\"uid\": \"$uid\"}}" || true
}

# The kubelet puts a new static pod off for 10 to 15 s, because the former one is still ending. A change of the mirror pod makes it look again.
# The UID keeps the change off the new mirror pod, and so ends the loop. This only saves time: kubeadm tells what does not start.
# From 1.37 on the kubelet ignores changes of mirror pods (kubernetes#139522).
wake_kubelet() {
  local uid turn
  uid=$(mirror_pod "$1")
  [[ -n $uid && $(kubelet --version) =~ v1\.([0-9]+) ]] && ((BASH_REMATCH[1] < 37)) || return 0
  for turn in {1..15}; do
    sleep 0.7
    as_admin -n kube-system patch pod "$1-$master" --type merge \
      -p "{\"metadata\": {\"uid\": \"$uid\", \"annotations\": {\"io.kha/replaced\": \"$turn\"}}}" &>/dev/null || return 0
  done
}
# The apiserver uses only this member, so it ends first, and its clients go to other masters. Otherwise their requests would hang,
# and so would the kubelet's before it starts the new etcd. Meanwhile kubeadm waits for the kubelet.
# kubeadm renews etcd's certificates before it swaps the manifest. It is paused there, where none of its deadlines runs, until the quorum allows the restart.
end_etcd() (
  trap "tell CONT; within 60 'the kubelet does not start' systemctl start kubelet" EXIT
  tell STOP
  patience=300
  # If kubeadm was faster, its five minutes for the new pod are running. After them it would roll the member's data back.
  [ "$running" = "$(<"$manifest")" ] || { patience=20 && systemctl stop kubelet; }
  quorum_or_undo $patience
  systemctl stop kubelet && tell CONT && end kube-apiserver && quorum_or_undo 120 && end etcd && delete_mirror_pod etcd
)
tell() { kill "-$1" "$kubeadm" 2>/dev/null || true; }
# quorum_or_undo SECONDS: after a wait in vain, ends kubeadm and keeps the member's manifest. kubeadm's own rollback would replace the member's data.
quorum_or_undo() {
  (await_quorum "$1") && return
  tell KILL
  [ "$running" = "$(<"$manifest")" ] || replace "$manifest" <<<"$running"
  exit 1
}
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
