use: ordinary
answers: {as_admin create *: echo failed calling webhook >&2; exit 1, as_admin get *: exit 1}
calls: [as_admin create *, ...]
exit: 1
output: ['list that one first: failed calling webhook']
after: {/run/kha/charts/: null, /run/kha/charts/missing.yaml: null}
