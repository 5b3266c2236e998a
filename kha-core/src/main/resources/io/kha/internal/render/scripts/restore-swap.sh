# plan: put the restored data in the place of $1/member, which becomes $1/before-restore
cd "$1"
if [ -d restored/member ]; then
  # etcd holds a lock on its database.
  [ ! -e member/snap/db ] || flock -n member/snap/db true || fail 'etcd runs again, as after a reboot: plan the restore again, and apply'
  if [ -e member ]; then
    rm -rf before-restore
    mv member before-restore
  fi
  mv restored/member member
fi
[ -d restored ] || fail "$1/restored is gone: remove /var/lib/kha/restore on all members, and restore again"
sync -f .
