use: ordinary
answers:
  as_master * rollout status *: echo 'timed out waiting for the condition' >&2; exit 1
calls: [..., as_master * rollout status *]
exit: 1
output: kube-proxy does not run with these settings
after: {/state/configmap: {}, /state/patch: {}, /run/kha-settings.yaml: {}}
