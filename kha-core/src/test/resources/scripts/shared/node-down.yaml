# The pod of w1 never ends, so the controller replaces no other. A deleted pod gets its successor a little later.
files: {/state/coredns: null, /state/m1: "m1|m1|1|True||\n", /state/w10: "w10|w10|1|True||\n"}
helpers: |
  successor() { echo "new|$1|2|True||"; }
meanwhile: |
  for each in m1 w10; do [ -s /state/$each ] || successor $each >/state/$each; done
answers:
  as_master get nodes --no-headers: printf '%s\n' 'm1 Ready' 'w1 NotReady,SchedulingDisabled' 'w10 Ready'
  system get daemonset/kube-proxy -o jsonpath=by=*: printf by=RollingUpdate,2
  system get pods *: echo 'w1|w1|1|False|2026-01-01T00:00:00Z|'; cat /state/m1 /state/w10
  system delete pod *: |
    [[ $call =~ pod\ ([a-z0-9]+) ]]
    : >"/state/${BASH_REMATCH[1]}"
