use: ordinary
files: {/state/kube-proxy: "r.example.org/kube-proxy:v1.35.6\n"}
answers:
  system rollout status *: exit 1
  system get pods *: echo kube-proxy-b 0/1 CrashLoopBackOff
  system logs --tail 3 kube-proxy-b: "echo 'unrecognized feature gate: Gone'"
reliable: {'*': it fails anyway}
calls: [..., system logs *, system set image daemonset/kube-proxy kube-proxy=r.example.org/kube-proxy:v1.35.6]
exit: 1
output: "unrecognized feature gate: Gone\nIt was rolled back to the image r.example.org/kube-proxy:v1.35.6."
after: {/state/patch: {}, /run/kha-stored.yaml: {}}
