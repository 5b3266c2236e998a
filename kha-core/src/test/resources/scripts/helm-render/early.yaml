use: kinds
arguments: [try-early, shop, web, 0123abcd, /run/kha/charts/chart.tgz]
tolerated:
  /opt/kha/helm upgrade shop *: the chart is rendered without the cluster, and again in its turn
  as_admin get *: the same
calls: # no CRD is made
  - as_admin api-versions
  - /opt/kha/helm upgrade --help
  - /opt/kha/helm template shop * --include-crds *
  - as_admin get secret *
  - /opt/kha/helm upgrade shop * --dry-run=server
  - gzip -n
after:
  /run/kha/charts/: null
  /run/kha/charts/secret-values.json: null
  /run/kha/rendered/: {}
  /run/kha/rendered/shop.gz: {text: "# early 0123abcd\na\nhook\nThe password is swordfish\n\n# kha: kinds\na CustomResourceDefinition", mode: '600'}
