# plan: make a snapshot in $1 from a copy of the member's data in $2
# The database file lags behind the log, so a temporary etcd replays the log on a copy. It has no network, and the member's own files are only read.
# Ends with 3 if the data is at fault, and not the host.
folder=$1 member=$2/member prefix=$3
shift 3
isolated=("$@") copy=$folder/copy etcd='' suspect=''
rm -rf "${folder%/*}"/snapshot-* # of backups that were interrupted
size=$(stat -c %s "$member/snap/db") || exit 3
all=$(du -sb "$member" | cut -f1) || exit 3
room $((2 * size + all)) "${folder%/*}"
umask 077
mkdir -p "$copy/member"
cd "$folder"

stop() {
  [ -n "$etcd" ] || return 0
  kill "$etcd" 2>/dev/null || true
  wait "$etcd" || true
  etcd=''
}
clean_up() {
  local status=$?
  stop
  [ ! -e "$folder/count" ] || return 0
  cd / && rm -rf "$folder"
  [[ -n $suspect && $status -gt 0 && $status -le 128 ]] || return 0
  room $((2 * size + all)) "${folder%/*}" # the disk may have filled up meanwhile
  exit 3
}
trap clean_up EXIT

# not_started: fails with the reason. Bad data makes etcd exit by itself.
not_started() {
  local status=0 cause='so this data may be damaged'
  if kill -0 "$etcd" 2>/dev/null; then suspect='' cause='or is too slow'; else wait "$etcd" || status=$?; fi
  if [ $status = 137 ] || grep -qE 'no space left|disk quota exceeded' log; then suspect='' cause='because the host is short of memory or disk space'; fi
  fail "etcd does not start on a copy of $member, $cause:"$'\n'"$(grep -E 'panic|fatal| C \|' log | head -n 3 || true; tail -n 5 log)"
}

# start WORDS FLAG..: runs etcd on the copy until it has logged these words.
start() {
  local awaited=$1 end=$((SECONDS + 900))
  shift
  rm -f peer:0 client:0
  : >log
  timeout --foreground -k 30 3600 "${isolated[@]}" etcd "--data-dir=$copy" --listen-peer-urls=unix://peer:0 --listen-client-urls=unix://client:0 \
    --advertise-client-urls=unix://client:0 "--quota-backend-bytes=$((size + 2 ** 31))" "$@" >>log 2>&1 &
  etcd=$!
  until grep -qE "$awaited" log; do
    kill -0 "$etcd" 2>/dev/null && [ $SECONDS -lt $end ] || grep -qE "$awaited" log || not_started
    sleep 0.2
  done
}

# varint NUMBER: its bytes in protobuf, as numbers.
varint() {
  local n=$1
  while ((n > 127)); do echo $((n & 127 | 128)) && n=$((n >> 7)); done
  echo "$n"
}

# commit_all: appends a record to the copy's log that declares every entry committed.
# A follower learns of a commit only after the client, and --force-new-cluster drops entries that it does not know as committed.
commit_all() {
  local told index term commit offset crc file state record frame byte i
  told=$(log_end "$copy/member")
  read -r _ index term commit offset crc file <<<"$told"
  [ "$index" -gt "$commit" ] || return 0
  mapfile -t state < <(echo 8 && varint "$term" && echo 16 && echo 0 && echo 24 && varint "$index")
  crc=$((crc ^ 0xffffffff)) # CRC-32C, which goes on from record to record
  for byte in "${state[@]}"; do
    crc=$((crc ^ byte))
    for ((i = 0; i < 8; i++)); do crc=$((crc >> 1 ^ (crc & 1) * 0x82f63b78)); done
  done
  mapfile -t record < <(printf '%s\n' 8 3 16 && varint $((crc ^ 0xffffffff)) && printf '%s\n' 26 ${#state[@]} "${state[@]}")
  i=$((-${#record[@]} & 7))
  frame=(${#record[@]} 0 0 0 0 0 0 $((i ? 128 | i : 0)) "${record[@]}")
  for (( ; i > 0; i--)); do frame+=(0); done
  printf '%b' "$(printf '\\x%02x' "${frame[@]}")" | dd "of=$copy/member/wal/$file" bs=1 "seek=$offset" conv=notrunc status=none
}

# Before a new minor version is added here, `bin/proof etcd-survivor` has to pass with it.
version=$("${isolated[@]}" etcd --version)
[[ $version = *'etcd Version: 3.'[0-7].* ]] ||
  fail "kha knows the WAL of etcd 3.0 to 3.7, and could lose writes from $member (${version%%$'\n'*}): make this backup with a newer kha"

# A member writes to its database when it starts, also without a quorum, so a changed copy is made again.
for try in 1 2 3; do
  # The database first: the log may be ahead of it, but not behind.
  suspect=yes
  cp -rL "$member/snap" "$copy/member/"
  mkdir "$copy/member/wal"
  cp "$member"/wal/*.wal "$copy/member/wal/"
  suspect=''
  ! cmp -s "$member/snap/db" "$copy/member/snap/db" || break
  [ "$try" != 3 ] || fail "$member changed while it was copied, so etcd may have a quorum again: make the backup again"
  rm -rf "$copy"/member/{snap,wal}
  sleep 3
done

# The first start cuts off a record that a power cut has left half written.
suspect=yes
start 'restarting (local )?member'
stop
commit_all
start 'ready to serve client requests|panic: removed all voters' --force-new-cluster
# When etcd 3.6 replays a whole WAL of 3.5, it can save a raft snapshot in which this member stays a learner. The WAL has its promotion.
if grep -q 'panic: removed all voters' log; then
  stop
  rm -f "$copy"/member/snap/*.snap
  start 'ready to serve client requests' --force-new-cluster
fi
save "$folder" "$prefix" "${isolated[@]}" etcdctl --endpoints=unix://client:0 --dial-timeout=60s
stop
rm -rf "$copy" log peer:0 client:0
