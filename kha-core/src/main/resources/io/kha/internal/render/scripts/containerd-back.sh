# For restart-containerd. If it fails, the files in its arguments become what keep-containerd has found.
kept=/etc/kha/containerd-before files=("${@:2}")
started() { systemctl show -p ExecMainStartTimestampMonotonic containerd.service; }
first=$(started)
take_back() {
  local status=$? file
  if [[ $status != 0 && -d $kept ]]; then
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
    if [ "$(started)" != "$first" ]; then
      systemctl is-active -q containerd.service || journalctl -t containerd -n 3 -o cat --no-pager >&2 || true
      systemctl reset-failed containerd.service
      systemctl restart containerd.service
    fi
    echo "containerd has its earlier configuration again. Mend the cause, as a rule in system.containerd or a drop-in of system.files, and apply again" >&2
  fi
  [ ! -d $kept ] || mv $kept $kept.new # half a copy must not count
  rm -rf $kept.new
}
trap take_back EXIT
trap 'exit 1' HUP TERM
