use: kinds
arguments: [kinds, shop, web, 0123abcd, /run/kha/charts/chart.tgz]
calls: [..., as_admin create *, ..., as_admin wait *, gzip -n]
after:
  /run/kha/charts/: null
  /run/kha/charts/secret-values.json: null
  /run/kha/rendered/: {}
  /run/kha/rendered/shop.gz: {text: "# try 0123abcd\n\n# kha: kinds\na CustomResourceDefinition", mode: '600'}
