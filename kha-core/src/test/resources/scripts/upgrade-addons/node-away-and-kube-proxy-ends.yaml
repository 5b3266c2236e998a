# The second node keeps its pod.
use: node-away
files: {/state/kube-proxy: "r.example.org/kube-proxy:v1.35.6\n"}
helpers: |
  successor() { echo "new|$1|2|False||CrashLoopBackOff"; }
answers:
  system logs --tail 3 new: "echo 'unrecognized feature gate: Gone'"
reliable: {'*': it fails anyway}
calls: [..., system delete pod m1 *, ..., system set image daemonset/kube-proxy kube-proxy=r.example.org/kube-proxy:v1.35.6]
exit: 1
output: "unrecognized feature gate: Gone\nIt was rolled back to the image r.example.org/kube-proxy:v1.35.6."
after: {/state/m1: {has: BackOff}, /state/patch: {}, /run/kha-stored.yaml: {}}
