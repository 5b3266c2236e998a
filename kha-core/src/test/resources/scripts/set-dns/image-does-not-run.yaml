use: ordinary
answers:
  system rollout status *: echo 'timed out waiting for the condition' >&2; exit 1
  system get pods *: printf '%s\n' 'coredns-a 1/1 Running' 'coredns-b 0/1 Pending'
reliable: {'*': it fails anyway}
calls: [..., system rollout status *, system get pods *, system get pods * -o wide]
exit: 1
output: "CoreDNS does not run with r.example.org/coredns:v1.13.1: timed out waiting for the condition\ncoredns-b 0/1 Pending\n"
after: {/state/coredns: {}, /run/kha-stored.yaml: {}}
