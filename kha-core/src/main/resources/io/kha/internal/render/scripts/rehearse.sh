# Starts a backup in a scratch etcd and apiserver, and reads its objects. Ends with 3 if the backup is at fault.
#   look APISERVER ETCD                   prints the KiB that are free in memory and in /run
#   run APISERVER ETCD PREFIX FILES FLAG..   the input has the FILES, each named as NAME=BYTES
# APISERVER and ETCD say where the host has these programs.
work=/run/rehearsal
started=() # the names of the scratch servers, by process

available() { awk '$1 == "MemAvailable:" { print $2 }' /proc/meminfo; }

# not_killed NAME STATUS: of a program that has ended too early. Bad data gives 1 or 2, also by a crash; SIGTERM can give 0.
not_killed() {
  (($2 > 0 && $2 <= 128)) || fail "the scratch $1 was killed by a signal (status $2): check whether the host ran out of memory, and try again"
}

servers_not_killed() {
  local pid status
  for pid in "${!started[@]}"; do
    ! kill -0 "$pid" 2>/dev/null || continue
    status=0
    wait "$pid" || status=$?
    not_killed "${started[pid]}" $status
  done
}

bad() {
  sleep 2 # a server closes its port before it has ended
  servers_not_killed
  echo "$*" >&2
  exit 3
}

# running_in PLACE PROGRAM: prints its folder in /proc. Its runtime is asked, because any pod could pose as it in the list of processes.
# Only a static pod has a UID without dashes.
running_in() {
  local id pid label=labels.\"io.kubernetes
  pid=$(case $1 in
    unit) systemctl show --property MainPID --value "$2" ;;
    container) docker inspect --format '{{.State.Pid}}' "kha-$2" ;;
    docker) docker ps -q --filter "name=^k8s_$2_$2-[^_]*_kube-system_[0-9a-f]+_" | xargs -r docker inspect --format '{{.State.Pid}}' ;;
    containerd)
      for id in $(ctr -n k8s.io containers ls -q "$label.pod.namespace\"==kube-system,$label.container.name\"==$2,$label.pod.name\"~=\"^$2-\",$label.pod.uid\"~=\"^[0-9a-f]+\$\""); do
        ctr -n k8s.io tasks ls | awk -v id="$id" '$1 == id && $3 == "RUNNING" { print $2 }'
      done
      ;;
    esac) || true
  [[ $pid =~ ^[1-9][0-9]*$ ]] || fail "$2 does not run there, and a rehearsal uses its binary: start it"
  echo "/proc/$pid"
}

locate() {
  server=$(running_in "$1" kube-apiserver)/exe
  case $2 in
    sent) tools=$work store=$work/etcd ;;
    installed)
      store=$(type -P etcd) || fail "the host has no etcd, and kha has none to send: put the members' etcd, etcdctl and etcdutl into its /usr/local/bin"
      tools=${store%/*}
      ;;
    *)
      store=$(running_in "$2" etcd)/exe
      tools=${store%/*}/root/usr/local/bin
      ;;
  esac
}

cause() { { grep -E -m 2 '^(panic|fatal|unexpected fault|Error|F[0-9]{4})|"(panic|fatal)"| C \|' "$1" || tail -n 3 "$1"; } | cut -c 1-500; }
scratch_etcd() { "$tools/etcdctl" --endpoints=http://127.0.0.1:2379 --command-timeout=60s "$@"; }
scratch_api() { kubectl --kubeconfig kubeconfig --request-timeout 90s "$@"; }

# serves NAME PROCESS COMMAND..: waits until the command succeeds.
serves() {
  local end=$((SECONDS + 300))
  started[$2]=$1
  until "${@:3}" >/dev/null 2>&1; do
    if ! kill -0 "$2" 2>/dev/null || [ $SECONDS -ge $end ]; then bad "$1 does not start on the backup's data: $(cause "$1.log")"; fi
    sleep 1
  done
}

start_etcd() {
  local program help
  for program in $work/etcdutl "$tools"/{etcdutl,etcdctl} /usr/local/bin/etcdutl; do
    [ -x "$program" ] || continue
    help=$("$program" snapshot restore --help 2>&1) || true
    [[ $help != *--initial-cluster* ]] || break
  done
  [[ ${help:-} = *--initial-cluster* ]] || fail "the host has no tool that restores a snapshot: put etcdutl into its /usr/local/bin"
  # Only `status` walks all pages.
  { "$program" snapshot status snapshot.db && "$program" snapshot restore snapshot.db --data-dir=restored; } >restore.log 2>&1 ||
    { not_killed "${program##*/}" $?; bad "etcd cannot restore the database, so it is damaged: $(cause restore.log)"; }
  rm snapshot.db
  (remove_alarms $work) >/dev/null
  "$store" --data-dir=restored --quota-backend-bytes=$((2 ** 36)) --listen-peer-urls=http://127.0.0.1:2380 \
    --listen-client-urls=http://127.0.0.1:2379 --advertise-client-urls=http://127.0.0.1:2379 >etcd.log 2>&1 &
  serves etcd $! scratch_etcd endpoint health
  # An apiserver would fill an empty etcd, and all would seem well.
  scratch_etcd get "$prefix/namespaces/kube-system" --keys-only >found
  [ -s found ] || bad "the database has no cluster under $prefix"
  scratch_etcd get "$prefix/secrets/" --prefix --limit 20 --print-value-only >found
  ! grep -aq '^k8s:enc:' found || echo encrypted
}

start_apiserver() {
  local token
  token=$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')
  echo "$token,kha,kha,system:masters" >tokens
  printf '%s\n' 'current-context: it' 'contexts: [{name: it, context: {cluster: it, user: it}}]' "users: [{name: it, user: {token: '$token'}}]" \
    'clusters: [{name: it, cluster: {server: "https://127.0.0.1:6443", insecure-skip-tls-verify: true}}]' >kubeconfig
  # Without its cache every list comes from the database.
  "$server" --etcd-servers=http://127.0.0.1:2379 "--etcd-prefix=$prefix" --watch-cache=false --cert-dir=. --token-auth-file=tokens \
    --bind-address=127.0.0.1 --endpoint-reconciler-type=none --service-account-issuer=https://rehearsal.invalid \
    --service-account-key-file=sa.pub --service-account-signing-key-file=sa.key \
    --disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook,ServiceAccount "$@" >kube-apiserver.log 2>&1 &
  # Not its readiness, which an unreadable object would hold up without naming it.
  serves kube-apiserver $! scratch_api get --raw /healthz/autoregister-completion
}

# Custom kinds are asked for in their stored version if that is served, since no webhook can convert them here.
list_kinds() {
  scratch_api get customresourcedefinitions >custom 2>error -o \
    'jsonpath={range .items[*]}{.spec.names.plural} {.spec.group} {.spec.versions[?(@.storage==true)].name} {.spec.versions[?(@.served==true)].name}{"\n"}{end}' ||
    { not_killed kubectl $?; bad "customresourcedefinitions cannot be read: $(cause error)"; }
  scratch_api api-resources --verbs=list -o name >served 2>error || true # extension servers do not answer
  grep -qx secrets served || fail "the scratch apiserver does not list its kinds: $(cause error)"
  awk 'NF > 3 { v = $4; for (i = 5; i <= NF; i++) if ($i == $3) v = $3; print $1 "." $2, $1 "." v "." $2; custom[$1 "." $2] }
    NF == 1 && !($1 in custom) && $1 != "componentstatuses" && $1 != "events.events.k8s.io" { print $1, $1 }' custom served >kinds
}

read_objects() {
  local kind name count
  touch counts skipped unread
  while read -r kind name; do
    if count=$(scratch_api get "$name" --all-namespaces --no-headers --chunk-size=100 2>error </dev/null | wc -l); then
      echo "count $count $kind" >>counts
    elif not_killed kubectl $? && grep -q 'conversion webhook' error; then
      echo "$kind" >>skipped
    else
      servers_not_killed # without etcd, each further kind would take a minute
      echo "$kind cannot be read: $(tail -n 1 error | cut -c 1-500)" >>unread
    fi
  done <kinds
  # An operation's output is limited to 4 KiB.
  awk '{ all += $2 } END { print "total", all + 0, NR }' counts
  awk 'NR <= 5 { some = some " " $1 } END { if (NR) print "skipped", NR some }' skipped
  sort -k2,2nr counts | awk '$3 == "secrets" || $2 > 0 && (size += length + 1) < 3000'
  [ ! -s unread ] || bad "$(head -n 6 unread)"
}

# The first process of its namespaces: however it ends, the kernel ends all others, and frees the files.
inside() {
  local file job
  server=$1 store=$2 tools=$3 prefix=$4
  export ETCDCTL_API=3 GOGC=30 # less memory, for more time
  { echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null || true
  ip link set lo up
  mount -n -t tmpfs -o mode=700,size=100% kha-rehearsal /run # which also hides the host's sockets
  mkdir $work
  cd $work || exit
  for file in $5; do
    dd "of=${file%=*}" bs=1M "count=${file#*=}" iflag=fullblock,count_bytes status=none
    chmod 700 "${file%=*}"
  done
  {
    gzip -d snapshot.db.gz
    start_etcd
    start_apiserver "${@:6}"
    list_kinds
    read_objects
  } &
  job=$!
  # Long before the kubelet would evict pods.
  while kill -0 $job 2>/dev/null; do
    [ "$(available)" -ge 393216 ] || fail "it was stopped, because the host had less than 384 MiB of memory left: free or add memory"
    sleep 0.2
  done
  wait $job
}

case $1 in
  look)
    locate "$2" "$3"
    space=$(df -Pk /run | awk 'NR == 2 { print $4 }')
    echo "$(available) $space"
    ;;
  run)
    locate "$2" "$3"
    # As a slave, the namespace keeps no volume of a pod mounted.
    nice -n 10 unshare --net --pid --fork --mount --propagation slave bash -c "$BASH_EXECUTION_STRING" rehearse inside "$server" "$store" "$tools" "${@:4}"
    ;;
  inside) inside "${@:2}" ;;
esac
