# rolled_around KIND/NAME LABEL MINUTES: as rolled of addons.sh, for a DaemonSet.
# The pods of nodes that are not Ready use up maxUnavailable, so its controller replaces no other. This deletes those, one at a time.
rolled_around() {
  local end=$((SECONDS + $3 * 60)) tried='' away fields pod node generation ready ending waiting old
  local -A nodes=() lacking
  within 60 'the API does not answer' as_master get nodes --no-headers
  away=$(awk '$2 ~ /NotReady/ { printf "%s ", $1 }' <<<"$said")
  [ -n "$away" ] || { rolled "$@"; return; }
  within 60 'the API does not answer' system get "$1" \
    -o 'jsonpath=by={.spec.updateStrategy.type},{.metadata.annotations.deprecated\.daemonset\.template\.generation}'
  [[ $said =~ by=RollingUpdate,([0-9]+) ]] || return 0 # the user replaces the pods
  local newest=${BASH_REMATCH[1]}
  fields='{.metadata.name}|{.spec.nodeName}|{.metadata.labels.pod-template-generation}'
  fields+='|{.status.conditions[?(@.type=="Ready")].status}|{.metadata.deletionTimestamp}|{.status.containerStatuses[*].state.waiting.reason}'
  while true; do
    within 60 'the API does not list the pods' system get pods -l "k8s-app=$2" -o "jsonpath={range .items[*]}$fields{\"\\n\"}{end}"
    old='' lacking=()
    for node in "${!nodes[@]}"; do lacking[$node]=yes; done # a deleted pod may have no successor yet
    while IFS='|' read -r pod node generation ready ending waiting; do
      [[ -n $node && " $away" != *" $node "* ]] || continue
      if [[ $generation = "$newest" && $waiting = *BackOff* ]]; then
        said=$(echo "$pod $waiting" && system logs --tail 3 "$pod" 2>&1)
        return 1
      fi
      nodes[$node]=yes lacking[$node]=yes
      [[ $ready != True || -n $ending ]] || unset "lacking[$node]"
      [ "$generation" = "$newest" ] || old=${old:-$pod}
    done <<<"$said"
    if [ ${#lacking[@]} != 0 ]; then
      said="it has no ready pod on ${!lacking[*]}" tried=''
      [ $SECONDS -lt $end ] || return 1
      sleep 1
    elif [ -z "$tried" ]; then
      tried=yes
      sleep 5 # in place of minReadySeconds
    else
      [ -n "$old" ] || return 0
      said="$old is not replaced yet" tried=''
      [ $SECONDS -lt $end ] || return 1
      within 60 "$old cannot be deleted" system delete pod "$old" --ignore-not-found --wait=false
    fi
  done
}
