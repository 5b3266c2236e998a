# plan: wait until kube-proxy and CoreDNS run with the images of $1
# effect: roll kube-proxy CoreDNS
# shellcheck disable=SC2154 # addons.sh sets these variables
minutes=$2 by=$3 # kha, or kubeadm if that has given them their images

# rolled_around KIND/NAME LABEL MINUTES: as rolled, for a DaemonSet while the nodes in $away are not Ready.
# Their pods use up maxUnavailable, so its controller replaces no other. This deletes those, one at a time.
rolled_around() {
  local end=$((SECONDS + $3 * 60)) tried='' fields pod node generation ready ending waiting old
  local -A nodes=() lacking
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

# or_former KIND/NAME LABEL [WAIT]: waits for the new pods. If they do not run, the add-on gets its former image again.
or_former() {
  ! "${3:-rolled}" "$1" "$2" "$minutes" || return 0
  local cause=$said name=${1#*/}
  [ "$has" = "$wanted" ] || { set_image "$1" "$has" && cause+=$'\n'"It has the image $has again."; }
  fail "$name does not run with $wanted: $cause
If its settings are the cause, correct them with \`kubectl -n kube-system edit configmap $name\`, and in the definition if it has them."
}

# From 1.37 on kubeadm names the mode, because kube-proxy's default is going to change. Prints the ConfigMap's version.
name_mode() {
  local old
  old=$(system get configmap kube-proxy --ignore-not-found -o yaml) || return
  [ -z "$old" ] || sed '/^    mode: ""$/s/""/iptables/' <<<"$old" | system replace --validate=false -f - -o 'jsonpath=version={.metadata.resourceVersion}'
}

if addon daemonset/kube-proxy; then
  [ "$by" = kha ] || wanted=$has
  minor=${1#v1.} metadata=''
  if [ "${minor%%.*}" -ge 37 ]; then
    within 60 'the ConfigMap kube-proxy cannot be changed' name_mode
    [[ ! $said =~ version=([0-9]+) ]] || metadata="{\"annotations\": {\"io.kha/digest\": \"${BASH_REMATCH[1]}\"}}" # spares the pods a second restart
  fi
  roll_kube_proxy "$wanted" "$metadata"
  within 60 'the API does not answer' as_master get nodes --no-headers
  away=$(awk '$2 ~ /NotReady/ { printf "%s ", $1 }' <<<"$said")
  or_former daemonset/kube-proxy kube-proxy "${away:+rolled_around}"
fi

if addon deployment/coredns; then
  # An image from elsewhere, or a later one, is the user's choice.
  [[ $by = kha && ${has%:*} = "${wanted%:*}" ]] && printf '%s\n' "$has" "$wanted" | sort -CV || wanted=$has
  if [ "$wanted" != "$has" ]; then
    rights() { as_stored init phase addon coredns --print-manifest | as_master auth reconcile -f -; } # only adds, and only to roles
    within 60 'CoreDNS cannot be given its rights' rights
    set_image deployment/coredns "$wanted"
  fi
  or_former deployment/coredns kube-dns
fi
