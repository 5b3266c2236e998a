use: api
arguments: [shop]
files: {/run/kha/charts/missing.yaml: a Secret}
answers: {as_admin create *: echo secret/key created, as_admin get *: echo secret/key}
calls: [as_admin create --field-manager=helm --validate=false -f /run/kha/charts/missing.yaml, as_admin get -o name -f /run/kha/charts/missing.yaml]
output: ''
after: {/run/kha/charts/: null, /run/kha/charts/missing.yaml: null}
