use: server
arguments: [try, shop, web, 0123abcd, /run/kha/charts/chart.tgz]
tolerated: {/opt/kha/helm template *: the rendering says that it has failed}
calls: [as_admin api-versions, /opt/kha/helm template shop * --api-versions=apps/v1 --api-versions=v1, gzip -n]
after:
  /run/kha/charts/: null
  /run/kha/charts/secret-values.json: null
  /run/kha/rendered/: {}
  /run/kha/rendered/shop.gz: {text: "# client 0123abcd\nThe password is swordfish\n\n# kha: kinds", mode: '600'}
