# plan: make the missing objects of the release $1 again
trap 'rm -rf /run/kha/charts' EXIT # it has Secrets

# An object may have to wait for its CRD, or for a webhook. A CRD that does not come must not hold up the add-on that brings it.
made() {
  local errors
  errors=$(as_admin create --field-manager=helm --validate=false -f /run/kha/charts/missing.yaml 2>&1 | grep -v 'AlreadyExists\| created$\|^Warning:') || true
  echo "$errors"
  as_admin get -o name -f /run/kha/charts/missing.yaml >/dev/null ||
    { [ $SECONDS -ge 20 ] && ! grep -qv 'no matches for kind\|ensure CRDs are installed' <<<"$errors"; }
}
within 120 "the missing objects of the release $1 cannot be created. If they need the webhook of another add-on, list that one first" made
