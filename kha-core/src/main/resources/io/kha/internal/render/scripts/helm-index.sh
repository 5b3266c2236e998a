# plan: download the list of the charts in $1
repository=$1
shift
rm -rf /run/kha/charts/cache
# Helm 3 ends with 0 after a failed download.
if ! said=$(use_proxy && helm repo update "$@" 2>&1) || [ ! -s /run/kha/charts/cache/kha-repository-index.yaml ]; then
  rm -rf /run/kha/charts # it has the password
  echo "$said" >&2
  fail "the repository $repository cannot be read: check its URL, and the chart's settings login and ca"
fi
