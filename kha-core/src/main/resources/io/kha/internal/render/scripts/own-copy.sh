# with_own_copy GUARD COMMAND..: runs the command through guarded or or_back. They take any copy of kubeadm's files that they find,
# but only that of a recent attempt at the same work still has the state to go back to. All changes of settings count as the same work:
# they leave a copy only when they are cut off, and it has the last settings that worked.
with_own_copy() {
  local copy=/var/lib/kha/before-kubeadm own_copy recent file
  local kubeadms='/pki/|^/var/|/(admin|kubelet|controller-manager|scheduler)\.conf$|/(etcd|kube-(apiserver|controller-manager|scheduler))\.yaml$'
  own_copy=$copy/for-settings
  [ "$1" = or_back ] || own_copy=$copy/for-$({ declare -f && echo "$*"; } | sha256sum | cut -c -16)
  if [ -d $copy ]; then
    recent=$(find $copy -path "$own_copy" -mtime -1)
    find $copy -type f -printf '/%P\n' | while read -r file; do
      [[ $file =~ $kubeadms && (-n $recent || -e $file) ]] || rm "$copy$file" # what was removed since stays away
    done
    [ -n "$recent" ] || guarded true # fills empty files, and removes the copy
  fi
  "$1" marked "${@:2}"
  sync -f ${copy%/*} # or a power cut could bring the copy back
}
marked() {
  mkdir -p "$own_copy"
  sync -f "$own_copy"
  "$@"
}
