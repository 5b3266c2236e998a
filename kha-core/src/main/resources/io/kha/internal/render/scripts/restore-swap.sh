# plan: put the restored data in the place of $1/member, which becomes $1/before-restore
[ -d "$1/restored" ] || fail "$1/restored is gone: mount etcd's disk if it is missing, then plan the restore again"
cd "$1"
[ ! -f member ] || rm member # it kept a container from starting without data
if [ -d restored/member ]; then
  # etcd holds a lock on its database.
  [ ! -e member/snap/db ] || flock -n member/snap/db true || fail 'etcd runs again, as after a reboot: plan the restore again, and apply'
  if [ -e member ]; then
    aside=before-restore
    # An interrupted restore has put the cluster's own data aside already, and that copy has to stay.
    if [[ -e /var/lib/kha/restore-former && -e before-restore/kha-former ]]; then
      noted=$(cat /var/lib/kha/restore-former)
      kept=$(cat before-restore/kha-former)
      [ "$noted" != "$kept" ] || aside=undone-restore
    fi
    rm -rf "$aside"
    mv member "$aside"
  fi
  mv restored/member member
fi
sync -f .
