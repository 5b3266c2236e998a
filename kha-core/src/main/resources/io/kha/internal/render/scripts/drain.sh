# plan: cordon $1 and evict its pods, for at most $3 s
# effect: drain
# Cordons this node and evicts its pods, except those of DaemonSets and static ones.
node=$1 endpoint=$2 seconds=$3 api=$4
end=$((SECONDS + seconds))

within 120 'the API does not answer the node' as_node get node "$node" --ignore-not-found -o 'jsonpath=cordoned={.spec.unschedulable}'
case $said in
  *cordoned=true*) ;; # by an earlier run, or by somebody else, whose cordon stays
  *cordoned=*) within 60 'the node cannot be cordoned' as_node patch node "$node" \
    -p '{"metadata": {"annotations": {"io.kha/cordoned": "true"}}, "spec": {"unschedulable": true}}' ;;
  *) exit 0 ;; # no node
esac

fields='{.metadata.uid}|{.metadata.namespace}|{.metadata.name}|{.metadata.deletionTimestamp}|{.metadata.ownerReferences[*].kind}'
fields+='|{.status.phase}|{.metadata.annotations.kubernetes\.io/config\.mirror}'
first=''
while true; do
  within 120 'the API does not list the pods' as_node get pods --all-namespaces --field-selector "spec.nodeName=$node" \
    -o "jsonpath={range .items[*]}pod|$fields{\"\\n\"}{end}"
  first=${first:-$said} left=''
  while IFS='|' read -r pod uid namespace name ending owner phase static; do
    # Pods that tolerate the cordon come back, so only those of the first list count.
    [[ $pod = pod && $first = *$uid* && $owner != *DaemonSet* && -z $static && ! $phase =~ Succeeded|Failed ]] || continue
    why='the pod has not terminated'
    if [ -z "$ending" ]; then
      refusal=$(as_node create --raw "/api/v1/namespaces/$namespace/pods/$name/eviction" -f - 2>&1 \
        <<<"{\"apiVersion\": \"$api\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$name\"}}") ||
        why="the eviction is refused, see \`kubectl -n $namespace get pdb\`: $refusal"
    fi
    left+=$'\n'"$namespace/$name: $why"
  done <<<"$said" || fail "the list of pods cannot be read: make room in /tmp of $node"
  [ -n "$left" ] || break
  [ $SECONDS -lt $end ] || fail "$node stays cordoned, because these pods are still there after $seconds s:$left"
  sleep 1
done

# Other nodes can attach a volume only when this kubelet has let go of it. Those of DaemonSets stay, so the wait has an end.
end=$((SECONDS + 60))
released() { said=$(as_node get node "$node" -o 'jsonpath={.status.volumesInUse[*]}') && [ -z "$said" ]; }
until [ $SECONDS -ge $end ] || released; do sleep 2; done
