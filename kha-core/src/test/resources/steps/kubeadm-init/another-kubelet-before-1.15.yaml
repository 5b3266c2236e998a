given: {m1: {commands: {"docker info --format {{.CgroupDriver}}": systemd}}}
cluster: {kubernetes: 1.14.10, kubelet: {maxPods: 60}}
done: [{on: m1, cluster: {kubernetes: 1.14.10, kubelet: {maxPods: 50}}}]
expect:
  refused: {where: m1, what: "differ from the definition: maxPods", remedy: in /etc/kubernetes/kha-init.yaml}
