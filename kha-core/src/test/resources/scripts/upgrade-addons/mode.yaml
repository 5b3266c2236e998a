use: ordinary
arguments: [v1.37.2, 5, kha]
files: {/state/proxy-map: "    detectLocalMode: \"\"\n    mode: \"\"\n"}
answers:
  system get configmap kube-proxy --ignore-not-found -o yaml: cat /state/proxy-map
  system replace *: printf %s "$input" >/state/proxy-map; echo version=77
calls: [..., system replace *, system patch daemonset *, ...]
after:
  /state/proxy-map: "    detectLocalMode: \"\"\n    mode: iptables"
  /state/patch: {has: '"io.kha/digest": "77"'}
  /state/kube-proxy: {}
  /state/coredns: {}
  /state/rights: roles
  /run/kha-stored.yaml: {}
