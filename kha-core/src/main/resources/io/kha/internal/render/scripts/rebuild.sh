# plan: delete the node's pods and files; snapshots stay, and etcd's data and the keys are kept in $2
# effect: wipe
# kha defines wipe as the script reset, with lists that spare etcd's data and the CAs.
shopt -s nullglob
member=$1/member kept=$2 formed=/var/lib/kha/etcd-formed
[[ -d $member && (-e $formed || -e /etc/kha/etcd.env || -e /etc/kubernetes/manifests/etcd.yaml) ]] || member='' # the folder may be somebody else's
(umask 077 && mkdir -p "$kept")

# keep FOLDER: a copy gets its name only when it is whole, and is never replaced.
keep() {
  if [ ! -e "$kept/${1##*/}" ]; then
    rm -rf "$kept/part"
    cp -a "$1/." "$kept/part"
    sync -f "$kept"
    mv "$kept/part" "$kept/${1##*/}"
  fi
  sync -f "$kept"
}

if [[ -n $member && ! -e $kept/member ]]; then
  rm -rf "$kept/part"
  bytes=$(du -sb "$member" | cut -f1)
  room "$bytes" "$kept"
  [ -e $formed ] || replace $formed </dev/null # tells the next run whose data that is
fi

# A kubeadm that has outlived its run of kha would write its files again.
stopped() { # the unit refuses `systemctl stop`; systemd ends its other processes after the main one
  local state
  state=$(systemctl show -p ActiveState "$1") || return
  [[ $state != *=inactive && $state != *=failed ]] || return 0
  systemctl kill --kill-who=main "$1"
  return 1
}
for run in /var/lib/kha/runs/*; do
  unit=kha-${run##*/}.service
  [ "$unit" = kha-update.service ] || within 200 "$unit does not stop, so nothing was deleted" stopped "$unit"
done

[ ! -d /etc/kubernetes/pki ] || keep /etc/kubernetes/pki
(wipe "$1" "$3" "$4" without-data)
if [ -n "$member" ]; then
  keep "$member"
  rm -rf "$member"
  sync -f "$1"
fi
rm -f $formed
sync -f "$kept"
