# An empty mode is the user's choice by now, whatever it means to this release.
use: ordinary
arguments: [v1.39.0, 5, kha]
files: {/state/proxy-map: "    mode: \"\"\n"}
answers:
  system get configmap kube-proxy --ignore-not-found -o yaml: cat /state/proxy-map
  system replace *: printf %s "$input" >/state/proxy-map; echo version=77
calls: [..., system patch daemonset *, ...]
after:
  /state/proxy-map: "    mode: \"\""
  /state/patch: {}
  /state/kube-proxy: {}
  /state/coredns: {}
  /state/rights: roles
  /run/kha-stored.yaml: {}
