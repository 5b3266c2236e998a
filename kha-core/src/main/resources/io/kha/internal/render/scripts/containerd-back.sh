# For restart-containerd. If it fails, the files in its arguments become what keep-containerd has found.
kept=/etc/kha/containerd-before files=("${@:2}")
started() { systemctl show -p ActiveState -p ExecMainStartTimestampMonotonic containerd.service; }
first=$(started)
take_back() {
  local status=$? file
  rm -rf $kept.new
  [ -d $kept ] || return 0
  if [ $status != 0 ]; then
    for file in "${files[@]}"; do
      if [ ! -e "$kept$file" ]; then
        rm -f "$file"
      elif [[ ! -e $file || $(<"$file") != "$(<"$kept$file")" ]]; then
        cp -p "$kept$file" "$file.new"
        sync "$file.new"
        mv "$file.new" "$file"
      fi
    done
    sync -f /etc/containerd
  fi
  # At once, whole and for good: a later change would go back to what is left of the copy.
  mv $kept $kept.new
  sync /etc/kha
  rm -rf $kept.new
  [ $status != 0 ] || return 0
  if [[ $(started) != "$first" || $first != *ActiveState=active* ]]; then
    systemctl is-active -q containerd.service || journalctl -t containerd -n 3 -o cat --no-pager >&2 || true
    systemctl reset-failed containerd.service
    systemctl restart containerd.service
  fi
  echo "containerd's configuration was rolled back. Fix the cause, usually in system.containerd or a drop-in of system.files, and apply again" >&2
}
trap take_back EXIT
trap 'exit 1' HUP PIPE TERM
