# plan: keep a checked snapshot of etcd with the keys in $1
# A snapshot gets its name only when it is whole, and older ones go only after that.
top=$1 operation=$2 prefix=$3 about=$4 old=$5 optional=$6 members=$7
shift 7
part=$top/.part name=$(date -u +%Y%m%dT%H%M%SZ)-$operation
umask 077
mkdir -p "$top"
chmod 700 "$top"
rm -rf "$part" "$top"/*.failed
trap 'rm -rf "$part"' EXIT

without() {
  [ "$optional" = true ] || fail "$1, so nothing was changed"
  touch "$top/$name.failed"
  fail "$1, so nothing was changed. If etcd is damaged, start the restore again: for the next hour, it continues without a snapshot"
}

# Only a member with a quorum answers a read, so its data is current.
member=''
for each in $members; do
  if etcdctl "--endpoints=$each" get health >/dev/null; then member=--endpoints=$each && break; fi
done
[ -n "$member" ] || without 'no member of etcd answers this master'
size=$(etcdctl "$member" endpoint status -w json | sed -n 's/.*"dbSize":\([0-9]*\).*/\1/p') || without 'etcd does not report its size'
room $((2 * size)) "$top"
mkdir -p "$part/keys"
for each; do install -D -m 600 "$each" "$part/keys$each"; done
printf '%s\n' "$about" >"$part/backup.json"
# A job of its own, because bash ignores failures inside a function whose status is tested.
save "$part" "$prefix" etcdctl "$member" &
if ! wait $!; then
  rm -rf "$part"
  room $((2 * size)) "$top" # a disk that has filled up meanwhile says nothing about etcd
  without 'etcd returned no complete snapshot'
fi
sync -f "$part"
mv -T "$part" "$top/$name"
sync "$top"
for each in $old; do
  [ -e "$top/$each" ] || continue
  mv -T "$top/$each" "$part" # a crash leaves no half of a snapshot under its name
  rm -rf "$part"
done
