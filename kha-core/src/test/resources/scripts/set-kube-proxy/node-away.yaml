use: [ordinary, node-down]
calls: [..., system delete pod m1 *, ..., system delete pod w10 *, ...]
after:
  /state/m1: new|m1|2|True||
  /state/w10: new|w10|2|True||
  /state/kube-proxy: r.example.org/kube-proxy:v1.36.2
  /state/patch: {}
  /state/configmap: {}
  /run/kha-*.yaml: {}
