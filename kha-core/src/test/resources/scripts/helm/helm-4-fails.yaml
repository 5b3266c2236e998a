use: ordinary
answers:
  /opt/kha/helm upgrade --help: echo --install --server-side
  /opt/kha/helm upgrade shop *: echo the hook has failed >&2; exit 1
calls: [..., /opt/kha/helm upgrade shop * --install --server-side=false, as_admin get events -n web *]
exit: 1
output: ['the hook has failed*ErrImagePull*helm upgrade has failed for the release shop*delete the object if it holds no data*']
after: {/run/kha/charts/: null, /run/kha/charts/secret-values.json: null}
