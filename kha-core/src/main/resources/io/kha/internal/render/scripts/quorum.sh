# For scripts that end a member of etcd. With other members, they are given $own_member, its client URL, and etcd_ctl and etcd_health.

# await_quorum [SECONDS]: waits while etcd would lose its quorum without this host's member. Call it just before the member ends.
# kha shows a last line of output that begins with "waiting: " in its progress.
await_quorum() {
  local end=$((SECONDS + ${1:-180})) failures=0 lacking told=''
  [ -n "${own_member:-}" ] || return 0
  until lacking=$(quorum_lacks); do
    # A member that does not serve is no part of the quorum, and the restart may repair it. One failure may be only an election.
    if etcd_health "--endpoints=$own_member" &>/dev/null; then failures=0; elif ((++failures == 3)); then return 0; fi
    [ $SECONDS -lt $end ] || fail "etcd was not restarted, because it would lose its quorum without $lacking. Bring that back, and apply again"
    [ "$lacking" = "$told" ] || echo "waiting: a restart of etcd would cost the quorum without $lacking"
    told=$lacking
    sleep 1
  done
  [ -z "$told" ] || echo 'etcd has enough members for a restart'
}

# quorum_lacks: succeeds if the other voters are a quorum. Otherwise it prints those that do not serve.
# Of two voters, one is never a quorum, and the plan has said so. It only has to serve.
quorum_lacks() {
  local own members id name urls learner voters=0 serving=0 silent=''
  if ! own=$(etcd_ctl "--endpoints=$own_member" endpoint status 2>/dev/null) ||
    ! members=$(etcd_ctl "--endpoints=$own_member" member list 2>/dev/null); then
    echo 'members that it cannot list'
    return 1
  fi
  while IFS='|' read -r id _ name _ urls learner; do
    [ "$learner" != true ] || continue
    voters=$((voters + 1))
    [[ $own != *", $id, "* ]] || continue
    if [ -n "$urls" ] && etcd_health "--endpoints=${urls%%,*}" </dev/null &>/dev/null; then serving=$((serving + 1)); else silent+=", ${name:-$id}"; fi
  done <<<"${members//, /|}"
  [ -z "$silent" ] || ((2 * serving > voters)) || { echo "${silent#, }" && return 1; }
}
