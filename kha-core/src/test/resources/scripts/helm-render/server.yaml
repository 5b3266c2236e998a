use: api
arguments: [server, shop, web, 0123abcd, /run/kha/charts/chart.tgz, --kube-version=1.34.3]
defining: {helm: [/opt/kha/helm]}
files: {/run/kha/charts/secret-values.json: '{"password": "swordfish"}'}
answers:
  as_admin api-versions: echo apps/v1; echo v1
  as_admin get secret *: ''
  /opt/kha/helm upgrade --help: echo --install
  /opt/kha/helm upgrade shop *: printf '%s\n' NAME HOOKS':' a hook MANIFEST':' 'The password is swordfish' NOTES':' MANIFEST':' a note
  /opt/kha/helm template *: echo The password is swordfish
  gzip -dc *: cat "$2"
  gzip -n: printf %s "$input"
tolerated: {/opt/kha/helm template * --api-versions=*: the cluster is asked instead}
calls:
  - as_admin api-versions
  - /opt/kha/helm upgrade --help
  - /opt/kha/helm template shop * --kube-version=1.34.3 --api-versions=apps/v1 --api-versions=v1 --is-upgrade --include-crds --output-dir /run/kha/charts/all
  - as_admin get secret -n web -o name -l 'owner=helm,name=shop,status in (pending-install,pending-upgrade,pending-rollback,uninstalling)'
  - /opt/kha/helm upgrade shop --namespace web --kubeconfig /etc/kubernetes/admin.conf --no-hooks /run/kha/charts/chart.tgz --install --reset-values --dry-run=server
  - gzip -n
output: ''
after:
  /run/kha/charts/: null
  /run/kha/charts/secret-values.json: null
  /run/kha/rendered/: {}
  /run/kha/rendered/shop.gz: {text: "# server 0123abcd\na\nhook\nThe password is swordfish\n\n# kha: kinds", mode: '600'}
