given: {m1: {commands: {"docker info --format {{.CgroupDriver}}": systemd}}}
cluster: {kubernetes: 1.14.10, repository: registry.example.org/k8s}
done: [{on: m1, cluster: {kubernetes: 1.14.10}}]
expect:
  refused: {where: m1, what: "differ from the definition: imageRepository", remedy: in /etc/kubernetes/kha-init.yaml}
