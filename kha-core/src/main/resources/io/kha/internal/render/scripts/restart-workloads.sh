# plan: restart the workloads whose pods have a token or the authority, $2 at a time
# The pods of the first run are kept in a list, so a later run restarts nothing twice. No clock decides which pods are old.
list=$1 at_once=$2 seconds=$3

fields='{.metadata.uid}|{.metadata.namespace}|{.metadata.name}|{.metadata.ownerReferences[0].kind}|{.metadata.ownerReferences[0].name}'
fields+='|{.metadata.labels.pod-template-hash}|{.metadata.annotations.io\.kha/reloads-credentials}'
fields+='|{.spec.volumes[*].projected.sources[*].serviceAccountToken.path}'
fields+='|{.spec.volumes[*].projected.sources[*].configMap.name} {.spec.volumes[*].configMap.name} {.spec.volumes[*].secret.secretName}'

# pods: prints uid, namespace, name and workload of each pod with credentials.
pods() {
  within 120 'the API does not list the pods' as_master get pods --all-namespaces --request-timeout 2m \
    --field-selector 'status.phase!=Succeeded,status.phase!=Failed,spec.nodeName!=' -o "jsonpath={range .items[*]}$fields{\"\\n\"}{end}"
  awk -F '|' 'NF == 9 && $7 != "true" && ($8 != "" || $9 ~ /kube-root-ca.crt|-token-/) {
    if ($4 == "ReplicaSet" && $6 != "" && sub("-" $6 "$", "", $5)) $4 = "Deployment"
    print $1, $2, $3, ($4 ~ /^(Deployment|StatefulSet|DaemonSet)$/ ? $4 "/" $5 : "")
  }' <<<"$said"
}
left() { pods | awk 'NR == FNR { old[$1]; next } $1 in old' "$list" -; }

# restart NAMESPACE WORKLOAD: one that replaces its pods only OnDelete shows in the pods that are left.
restart() {
  within 60 "$2 in $1 cannot be restarted" as_master -n "$1" patch "$2" \
    -p "{\"spec\": {\"template\": {\"metadata\": {\"annotations\": {\"kubectl.kubernetes.io/restartedAt\": \"$(head -n 1 "$list")\"}}}}}"
  said=$(as_master -n "$1" rollout status "$2" --request-timeout 0 --timeout "${seconds}s" 2>&1) || [[ $said = *'only available for RollingUpdate'* ]] ||
    fail "$2 in $1 is not ready after its restart, so no further workload restarts: $(tail -n 2 <<<"$said")"
}

if [ ! -e "$list" ]; then
  old=$(pods)
  printf '%s\n%s\n' "$(date -u +%FT%TZ)" "$old" | replace "$list"
fi
old=$(left)
awk '$4 != "" { print $2 "/" $4 }' <<<"$old" | sort -u | xargs -r -n "$at_once" | while read -r batch; do
  begun=()
  for each in $batch; do
    restart "${each%%/*}" "${each#*/}" &
    begun+=($!)
  done
  for each in "${begun[@]}"; do wait "$each"; done
done

# Pods of workloads get time to end. Nobody ends the others.
end=$((SECONDS + seconds))
while true; do
  old=$(left)
  [ -n "$old" ] || break
  [[ $SECONDS -lt $end && $old = */* ]] || fail "these pods still run with the credentials of their start: $(awk '{ printf "%s/%s ", $2, $3 }' <<<"$old")
Delete the pods, or wait for their end. A pod that reads the files anew, or does not use them, can get the annotation io.kha/reloads-credentials=true."
  sleep 2
done
rm "$list"
