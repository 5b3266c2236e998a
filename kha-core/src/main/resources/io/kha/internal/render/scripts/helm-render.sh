# plan: render the chart of the release $2 in the namespace $3
mode=$1 release=$2 namespace=$3 key=$4
shift 4
work=/run/kha/charts result=/run/kha/rendered/$release.gz
trap 'rm -rf /run/kha/charts' EXIT # it has secret values
umask 077
mkdir -p $work /run/kha/rendered
rm -rf $work/chart
[ ! -e $work/chart.tar ] || tar -xmf $work/chart.tar -C $work
call() { (use_proxy && helm "$1" "$release" --namespace "$namespace" --kubeconfig /etc/kubernetes/admin.conf "${@:2}"); }
unrendered() { fail "the chart $release cannot be rendered, so its release has not changed"; }
client=("$@") server=()
for each; do [[ $each = --kube-version=* ]] || server+=("$each"); done
versions=$(as_admin api-versions)
for version in $versions; do client+=("--api-versions=$version"); done
: >$work/kinds

if [[ $mode != try && $mode != client ]]; then
  # Without --validate, Helm 3 does not ask the cluster for its kinds. Helm 4 refuses the two flags together.
  asking=(--is-upgrade --dry-run=server)
  flags=$(helm upgrade --help)
  [[ $flags = *--server-side* ]] || asking+=(--validate)
fi

# Collects the folders crds of the chart and its subcharts.
find_kinds() {
  local all=(--include-crds --output-dir "$work/all") file
  call template "${client[@]}" --is-upgrade "${all[@]}" &>/dev/null || call template "${server[@]}" "${asking[@]}" "${all[@]}" >/dev/null || return
  shopt -s globstar
  for file in "$work"/all/**; do [[ ! -f $file || $file != */all/*/crds/* || $file = */templates/* ]] || cat "$file" >>$work/kinds || return; done
}

established() { # the folders may have other objects too
  local names
  names=$(as_admin get -o name -f $work/kinds | grep ^customresourcedefinition) || return
  # shellcheck disable=SC2086
  as_admin wait --for=condition=Established --timeout=5s $names
}

# Helm makes these CRDs only in an installation, and cannot try an upgrade that needs a new one.
make_kinds() {
  grep -q CustomResourceDefinition $work/kinds || return 0
  refused=$(as_admin create --field-manager=helm -f $work/kinds 2>&1 | grep -v 'AlreadyExists\| created$') || true
  within 60 "the chart's CRDs cannot be created. $refused" established
}

as_upgrade() {
  unfinished=$(as_admin get secret -n "$namespace" -o name -l "owner=helm,name=$release,status in (pending-install,pending-upgrade,pending-rollback,uninstalling)") || unrendered
  if [ -n "$unfinished" ]; then # Helm refuses to try an upgrade, and that revision must stay until Helm runs again
    call template "${server[@]}" "${asking[@]}" >$work/objects
  else # only this knows .Release.Revision; it prints the hooks too
    call upgrade --no-hooks "${server[@]}" --install --reset-values --dry-run=server >$work/objects &&
      sed -i '1,/^HOOKS:$/d; /^MANIFEST:$/d; /^NOTES:$/,$d' $work/objects
  fi
}

if [ "$mode" = kinds ]; then
  find_kinds || unrendered
  make_kinds
  mode=try # an empty rendering tells that this was tried
  : >$work/objects
elif [ "$mode" = server ]; then
  header=
  if [ -e "$result" ]; then
    gzip -dc "$result" >$work/early
    read -r header <$work/early
  fi
  if [[ $header = "# early $key"* ]]; then sed '1,/^# kha: kinds$/d' $work/early >$work/kinds; else find_kinds || unrendered; fi
  make_kinds
  if ! said=$(as_upgrade 2>&1); then
    # A new version of a kind comes with the upgrade.
    [[ -s $work/kinds && $said = *'no matches for kind'* ]] || { echo "$said" >&2 && unrendered; }
    call template "${client[@]}" --is-upgrade >$work/objects || unrendered
  fi
# An early rendering makes no CRD, because an add-on before this one may bring the same.
elif [[ $mode = *-early ]] && find_kinds && { as_upgrade || call template "${client[@]}" --is-upgrade >$work/objects; }; then
  mode=early
elif call template "${client[@]}" >$work/objects; then
  mode=client
elif [[ $mode = client* ]]; then
  fail "the chart $release cannot be rendered, so kha has deleted no dropped object; if it needs another add-on's objects, drop them in an apply that does not change it"
fi
{ echo "# ${mode%-early} $key" && cat $work/objects && printf '\n# kha: kinds\n' && cat $work/kinds; } | gzip -n >$work/objects.gz
mv $work/objects.gz "$result"
