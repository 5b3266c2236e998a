given: {m1: {commands: {"docker info --format {{.CgroupDriver}}": systemd}}}
cluster: {kubernetes: 1.14.10, kube-proxy: {mode: ipvs}}
done: [{on: m1, cluster: {kubernetes: 1.14.10}}]
expect:
  refused: {where: m1, what: "differ from the definition: mode", remedy: in /etc/kubernetes/kha-init.yaml}
