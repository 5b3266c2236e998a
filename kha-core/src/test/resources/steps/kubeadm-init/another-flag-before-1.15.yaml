given: {m1: {commands: {"docker info --format {{.CgroupDriver}}": systemd}}}
cluster: {kubernetes: 1.14.10, args: {of: APISERVER, are: {audit-log-path: /var/log/secret}}}
done: [{on: m1, cluster: {kubernetes: 1.14.10, args: {of: APISERVER, are: {audit-log-path: /var/log/a}}}}]
expect:
  refused: {where: m1, what: "differ from the definition: --audit-log-path", remedy: in /etc/kubernetes/kha-init.yaml}
