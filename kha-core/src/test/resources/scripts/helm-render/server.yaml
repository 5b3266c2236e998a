use: api
arguments: [server, shop, web, 0123abcd, /run/kha/charts/chart.tgz]
defining: {helm: [/opt/kha/helm]}
files: {/run/kha/charts/secret-values.json: '{"password": "swordfish"}'}
answers:
  as_admin api-versions: echo apps/v1; echo v1
  /opt/kha/helm upgrade --help: echo --install
  /opt/kha/helm template *: echo The password is swordfish
  gzip -n: printf %s "$input"
calls:
  - /opt/kha/helm upgrade --help
  - /opt/kha/helm template shop --namespace web --kubeconfig /etc/kubernetes/admin.conf --no-hooks /run/kha/charts/chart.tgz --is-upgrade --dry-run=server --validate
  - gzip -n
output: ''
after:
  /run/kha/charts/: null
  /run/kha/charts/secret-values.json: null
  /run/kha/rendered/: {}
  /run/kha/rendered/shop.gz: {text: "# server 0123abcd\nThe password is swordfish", mode: '600'}
