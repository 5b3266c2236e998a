use: kinds
arguments: [kinds, shop, web, 0123abcd, /run/kha/charts/chart.tgz]
calls: [..., as_admin create *, ..., as_admin wait *]
after:
  /run/kha/charts/: null
  /run/kha/charts/secret-values.json: null
  /run/kha/rendered/: {}
