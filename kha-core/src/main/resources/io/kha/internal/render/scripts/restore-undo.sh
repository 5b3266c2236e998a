# plan: take $1/before-restore back into use; the restored data becomes $1/undone-restore
# A member that has no data from before the restore $2 is left without any.
[ -d "$1/restored" ] || fail "$1/restored is gone: mount etcd's disk if it is missing, then repeat the undo of the restore"
cd "$1"
[ ! -f member ] || rm member # it kept a container from starting without data
former() {
  local note
  [ -e "$1/kha-former" ] || return 1
  note=$(cat "$1/kha-former") || fail "$PWD/$1/kha-former cannot be read, so it is unknown whose data that directory has"
  [ "${note%%$'\n'*}" = "restore $2" ]
}
[ ! -e member/snap/db ] || flock -n member/snap/db true || fail 'etcd runs again, as after a reboot: repeat the undo of the restore with a new plan'
if ! former member "$2"; then
  if [ -e member ]; then
    rm -rf undone-restore
    mv member undone-restore
  fi
  ! former before-restore "$2" || mv before-restore member
fi
rm -rf restored/member
sync -f .
