given: {m1: {commands: {"docker info --format {{.CgroupDriver}}": systemd}}}
cluster: {kubernetes: 1.14.10, vip: 10.0.0.81}
done: [{on: m1, cluster: {kubernetes: 1.14.10}}]
expect:
  refused: {where: m1, what: "differ from the definition: controlPlaneEndpoint", remedy: keep the cluster's settings}
