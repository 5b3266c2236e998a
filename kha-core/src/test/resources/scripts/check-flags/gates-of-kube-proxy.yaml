use: unknown-flag-in-docker
arguments: [docker, kube-scheduler, v1.23.17, --feature-gates=Gone=true]
functions: gates_of=kube-proxy
answers:
  docker run * --feature-gates=Gone=true --version: "echo 'unrecognized feature gate: Gone' >&2; exit 1"
calls: [docker run *, docker run *]
exit: 1
output: 'kube-proxy v1.23.17 does not accept its feature gates: unrecognized feature gate: Gone'
