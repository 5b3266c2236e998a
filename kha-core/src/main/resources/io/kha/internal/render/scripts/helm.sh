# plan: helm $1 of the release $2 in the namespace $3
# effect: helm-$1 $2
verb=$1 release=$2 namespace=$3
shift 3
trap 'rm -rf /run/kha/charts' EXIT # it has secret values
TZ=UTC printf -v began '%(%FT%TZ)T' -1
ours=owner=helm,io.kha/chart,name=$release
forget() { as_admin delete secret -n "$namespace" -l "$ours,$1" >/dev/null; }

# Runs Helm, and again while the webhook or the apiserver of another add-on is still starting.
run() {
  local pause said time event status advice=
  mkdir -p /run/kha/charts
  for pause in 5 10 15 30 60 ''; do
    [ "$verb" != upgrade ] || forget version=1,status=failed # an installation begins again, or its hooks would never run
    # The output has the chart's notes, which may have passwords.
    # The errors go to a file. If this script is stopped, a broken pipe would kill Helm before it marks the revision as failed.
    status=0
    (use_proxy && helm "$verb" "$release" --namespace "$namespace" --kubeconfig /etc/kubernetes/admin.conf "$@") >/dev/null 2>/run/kha/charts/errors || status=$?
    said=$(</run/kha/charts/errors)
    if [ "$status" = 0 ]; then
      [[ $said = *'skipping delete of resource because'* ]] || return 0
      echo "$said" >&2
      fail "the release $release is uninstalled, but Helm has left the objects above, which it could not read: delete them with kubectl"
    fi
    [[ -n $pause && $said =~ failed\ calling\ webhook|no\ matches\ for\ kind ]] || break
    sleep "$pause"
  done
  echo "$said" >&2
  as_admin get events -n "$namespace" --field-selector 'type=Warning,involvedObject.kind!=Node' --sort-by .lastTimestamp --no-headers --ignore-not-found \
    -o custom-columns=:.lastTimestamp,:.involvedObject.name,:.reason,:.message |
    while read -r time event; do [[ $time < $began && $time = *Z ]] || echo "$event"; done | tail -n 5 >&2
  case $said in
    *'invalid ownership metadata'*) advice="; to take over objects that were made without Helm, set takeOver" ;;
    *'HTTP response to HTTPS client'*) advice="; for an OCI registry without TLS, set the chart's plainHttp" ;;
    *'cannot patch'*) advice="; if the object has moved into the chart, fields of the former add-on may clash: remove them with kubectl edit, or delete the object if it holds no data, and apply again" ;;
  esac
  fail "helm $verb has failed for the release $release$advice"
}

if [ "$verb" = upgrade ]; then
  forget 'status in (pending-install,pending-upgrade,pending-rollback,uninstalling)' # what a killed Helm leaves blocks the next one
  rm -rf /run/kha/charts/chart
  [ ! -e /run/kha/charts/chart.tar ] || tar -xmf /run/kha/charts/chart.tar -C /run/kha/charts
  [ ! -e /run/kha/charts/kinds.yaml ] || as_admin apply --server-side --force-conflicts --field-manager=helm -f /run/kha/charts/kinds.yaml >/dev/null
  # Helm 4 would stop at each field that somebody else has changed.
  flags=$(helm upgrade --help)
  [[ $flags != *--server-side* ]] || set -- "$@" --server-side=false
  unfinished=$(as_admin get secret -n "$namespace" -o name -l "$ours,io.kha/unfinished")
  if [ -n "$unfinished" ]; then # only an upgrade removes what a failed installation has left
    run "$@" --no-hooks
    forget io.kha/unfinished
  fi
fi
run "$@"
