use: after-early
answers: {as_admin get crd *: echo carts orders}
calls: [..., /opt/kha/helm upgrade shop * --dry-run=server, gzip -n]
after:
  /run/kha/charts/: null
  /run/kha/charts/secret-values.json: null
  /run/kha/rendered/shop.gz: {text: "# server 0123abcd none\na\nhook\nThe password is swordfish\n\n# kha: kinds", mode: '600'}
