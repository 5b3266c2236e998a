use: server
files:
  /run/kha/rendered/shop.gz: {text: "# early 0123abcd\nwhat lookup found earlier\n\n# kha: kinds\n", mode: '600'}
calls: [as_admin api-versions, /opt/kha/helm upgrade --help, gzip -dc *, as_admin get secret *, /opt/kha/helm upgrade shop * --dry-run=server, gzip -n]
after:
  /run/kha/charts/: null
  /run/kha/charts/secret-values.json: null
  /run/kha/rendered/shop.gz: {text: "# server 0123abcd\na\nhook\nThe password is swordfish\n\n# kha: kinds", mode: '600'}
