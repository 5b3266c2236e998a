# plan: $1
# Makes room in a full etcd, on the host of a member. kha defines etcdctl for that member. Does nothing once the alarm is gone.
verb=$1

alarms=$(etcdctl alarm list)
[[ $alarms = *NOSPACE* ]] || return 0
# Disarming lifts all alarms, and this one keeps damaged data from being served.
[[ $alarms != *CORRUPT* ]] || fail "etcd's members have different data (alarm CORRUPT), so nothing was changed. Verify the cluster: the result names the damaged member"
if [ "$verb" = 'lift the alarm NOSPACE' ]; then
  etcdctl alarm disarm
  return
fi

data=$2 quota=$3 most=$4 setting=$5
status() { etcdctl endpoint status -w json | grep -oE "\"$1\":[0-9]+" | cut -d: -f2; }

# hand_over: a member answers nothing while it is defragmented, and a leader would hold up all others (etcd#15477).
hand_over() {
  local members id learner
  members=$(etcdctl member list)
  while IFS=', ' read -r id _ _ _ _ learner; do
    [[ $learner = true || $(printf %u "0x$id") = "$1" ]] || ! etcdctl move-leader "$id" </dev/null || return 0
  done <<<"$members"
  echo 'Leadership could not be moved to another member, so the leader is defragmented.'
}

revision=$(status revision)
said=$(etcdctl --command-timeout=20m compact --physical "$revision" 2>&1) || [[ $said = *'has been compacted'* ]] || fail "$said"
# A compaction that another member or an interrupted run has begun may still be freeing pages here.
used=$(status dbSizeInUse)
while sleep 1; do
  now=$(status dbSizeInUse)
  [ "$now" -lt "$used" ] || break
  used=$now
done

room "$used" "$data" # etcd writes a copy of the database, and may end if that fails
own=$(status member_id)
leader=$(status leader)
[ "$own" != "$leader" ] || hand_over "$own"
etcdctl --command-timeout=20m defrag

size=$(status dbSize) gib=$((1 << 30))
[ "$size" -gt "$most" ] || return 0
larger=$(((2 * size / gib + 1) * gib))
((larger <= 8 * gib || size > 7 * gib)) || larger=$((8 * gib)) # the most that etcd recommends
fail "etcd's data takes $((size >> 20)) MiB even after compaction, which leaves too little of its quota of $((quota >> 20)) MiB, so the alarm stays." \
  "Add the flag quota-backend-bytes=$larger to etcd's extraArgs, as in ${setting/BYTES/$larger}, and apply that definition." \
  'Or delete objects that are not needed, which a full etcd allows, and apply a new plan.'
