# The label of an earlier restart is replaced.
use: control-plane
restarting: m1
arguments: [kube-apiserver]
setup: |
  sed -i 's|component: .*|&\n    io.kha/restarted: "earlier"|' /etc/kubernetes/manifests/kube-apiserver.yaml
calls: [as_master get --raw /readyz]
after:
  /etc/kubernetes/manifests/kube-apiserver.yaml: {has: "component: kube-apiserver\n    io.kha/restarted: \"*\"\nspec:", lacks: earlier}
