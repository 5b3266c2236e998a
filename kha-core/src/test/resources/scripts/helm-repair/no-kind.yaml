use: ordinary
answers: {as_admin create *: echo no matches for kind >&2; exit 1, as_admin get *: exit 1}
calls: [as_admin create *, ...]
after: {/run/kha/charts/: null, /run/kha/charts/missing.yaml: null}
