# What the scripts that take a snapshot of etcd share.

# save FOLDER PREFIX ETCDCTL..: leaves a checked snapshot in numbered pieces, the names of its nodes, and last the number of pieces.
save() {
  local folder=$1 prefix=$2 pieces sum
  shift 2
  "$@" snapshot save "$folder/db"
  "$@" get "$prefix/minions/" --prefix --keys-only --command-timeout=60s | sed -n 's|.*/||p' >"$folder/nodes"
  gzip -1 <"$folder/db" | split -d -a 6 -b 1000000 - "$folder/"
  # etcd ends a snapshot with the SHA-256 of all before.
  sum=$(tail -c 32 "$folder/db" | od -An -v -tx1 | tr -d ' \n')
  rm "$folder/db"
  pieces=("$folder"/[0-9]*)
  [ "$(cat "${pieces[@]}" | gzip -d | head -c -32 | sha256sum)" = "$sum  -" ] || fail "the snapshot does not match etcd's checksum"
  echo ${#pieces[@]} >"$folder/count"
}
