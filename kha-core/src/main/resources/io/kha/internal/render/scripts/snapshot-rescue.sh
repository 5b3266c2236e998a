# plan: keep a snapshot of this member's disk with the keys in $1
# kha defines replay as the script snapshot-replay, which fills $part. No older snapshot goes: this data may lack the last writes.
top=$1 operation=$2 part=$3 about=$4
shift 4
name=$(date -u +%Y%m%dT%H%M%SZ)-$operation
umask 077
mkdir -p "$top"
chmod 700 "$top"
# A job of its own, because bash ignores failures inside a function whose status is tested.
replay &
status=0
wait $! || status=$?
if [ $status = 3 ]; then
  touch "$top/$name.failed"
  fail "no snapshot could be made from the etcd member's disk, so nothing was changed. For one hour, a new restore continues without a snapshot. To try the snapshot again, first delete $top/$name.failed"
elif [ $status != 0 ]; then
  fail "no snapshot was taken, so nothing was changed. The member's data may be sound: fix the cause above, and restore again; to go on without a snapshot, first create the file $top/$name.failed"
fi
for each; do install -D -m 600 "$each" "$part/keys$each"; done
printf '%s\n' "$about" >"$part/backup.json"
rm -rf "$top/.part"
mv -T "$part" "$top/.part" # a copy, if $top is on another disk
sync -f "$top"
mv -T "$top/.part" "$top/$name"
sync "$top"
