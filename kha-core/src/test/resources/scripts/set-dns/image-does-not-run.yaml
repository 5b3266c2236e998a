use: ordinary
answers:
  system rollout status *: echo 'timed out waiting for the condition' >&2; exit 1
reliable: {'*': it fails anyway}
calls: [..., system rollout status *, system get pods *]
exit: 1
output: 'CoreDNS does not run with r.example.org/coredns:v1.13.1: timed out'
after: {/state/coredns: {}, /run/kha-stored.yaml: {}}
