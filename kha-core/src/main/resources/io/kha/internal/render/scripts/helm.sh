# plan: helm $1 of the release $2 in the namespace $3
# effect: helm-$1 $2
verb=$1 release=$2 namespace=$3
shift 3
trap 'rm -rf /run/kha/charts' EXIT # it has secret values
if [ "$verb" = upgrade ]; then
  # A killed Helm leaves a revision that blocks the next one. An installation that has failed begins again, or its hooks would never run.
  for unfinished in 'status in (pending-install,pending-upgrade,pending-rollback,uninstalling)' version=1,status=failed; do
    as_admin delete secret -n "$namespace" -l "owner=helm,io.kha/chart,name=$release,$unfinished" >/dev/null
  done
  rm -rf /run/kha/charts/chart
  [ ! -e /run/kha/charts/chart.tar ] || tar -xmf /run/kha/charts/chart.tar -C /run/kha/charts
  # Helm 4 would stop at each field that somebody else has changed.
  flags=$(helm upgrade --help)
  [[ $flags != *--server-side* ]] || set -- "$@" --server-side=false
fi
# The output has the chart's notes, which may have passwords.
(use_proxy && helm "$verb" "$release" --namespace "$namespace" --kubeconfig /etc/kubernetes/admin.conf "$@") >/dev/null || {
  as_admin get events -n "$namespace" --field-selector type=Warning --sort-by .lastTimestamp --no-headers --ignore-not-found | tail -n 5 >&2
  [ "$verb" != upgrade ] || advice="; if it cannot patch an object that has moved into the chart, fields of the former add-on may clash: remove them with kubectl edit, or delete the object if it holds no data, and apply again"
  fail "helm $verb has failed for the release $release${advice:-}"
}
