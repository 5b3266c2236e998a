use: ordinary
answers:
  as_master * rollout status *: echo 'timed out waiting for the condition' >&2; exit 1
calls: [..., as_master * rollout status *]
exit: 1
output: CoreDNS does not run with r.example.org/coredns:v1.13.1
after: {/state/image: {}, /run/kha-settings.yaml: {}}
