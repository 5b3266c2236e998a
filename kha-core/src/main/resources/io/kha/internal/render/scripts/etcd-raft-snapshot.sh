# plan: unless etcd has a recent raft snapshot, list its alarms about $2 times, so that one is due
# etcd has no command for a raft snapshot: it saves one every so many entries. kha defines etcdctl and curl_etcd for the member at this URL.
member=$1 count=$2 url=$3

applied() { etcdctl endpoint status -w json 2>&1 | sed 's/.*"raftAppliedIndex":\([0-9]*\).*/index=\1/'; }
read_index() {
  local said
  within 60 'etcd does not report its raft index' applied
  [[ $said =~ index=([0-9]+) ]] || fail "etcd does not report its raft index: $said"
  index=${BASH_REMATCH[1]}
}
# Whether a replay is too short for a snapshot, and begins after the first cluster versions. The snapshot of a restore is before them.
has_snapshot() {
  local file
  for file in "$member"/snap/*.snap; do :; done # the names sort by term and index
  [[ $file =~ -([0-9a-f]{16})\.snap$ ]] && ((16#${BASH_REMATCH[1]} >= count && index - 16#${BASH_REMATCH[1]} <= count))
}

# Each listing is a raft entry that changes no data.
list_alarms() {
  ! curl_etcd --silent --fail --fail-early --max-time 30 --parallel --parallel-max 64 --data '{}' "$url/v3/maintenance/alarm?[1-1000]" &>/dev/null || return 0
  # Without curl 7.66 or etcd's JSON gateway, health checks do the same, but each needs a TLS handshake. One that finds an alarm counts too.
  local urls=$url
  for _ in {3..50}; do urls+=,$url; done
  etcdctl "--endpoints=$urls" endpoint health 2>&1 || true
}
read_index
last=$((index + count)) # 3.5 may save fewer snapshots than 3.6, whose replay then saves one after the last change of members
until has_snapshot || ((index > last)); do
  before=$index
  checked=$(list_alarms)
  read_index
  ((index > before)) || fail "etcd commits nothing, so verify the cluster: ${checked%%$'\n'*}"
done
