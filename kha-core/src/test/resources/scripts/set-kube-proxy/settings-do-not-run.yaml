use: ordinary
answers:
  system rollout status *: echo 'timed out waiting for the condition' >&2; exit 1
  system get pods -l k8s-app=kube-proxy --no-headers: printf '%s\n' 'kube-proxy-a 1/1 Running' 'kube-proxy-b 0/1 CrashLoopBackOff'
  system logs --tail 3 kube-proxy-b: echo 'unknown proxy mode'
reliable: {system logs *: it fails anyway}
calls: [..., system rollout status *, system get pods *, system logs *]
exit: 1
output: "kube-proxy does not run with these settings: kube-proxy-b 0/1 CrashLoopBackOff\nunknown proxy mode"
after: {/state/configmap: {}, /state/kube-proxy: {}, /state/patch: {}, /run/kha-*.yaml: {}}
