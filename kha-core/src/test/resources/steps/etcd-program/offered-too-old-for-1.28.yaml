cluster: {kubernetes: 1.28.15}
given: {m1: {commands: {apt-cache policy etcd-server: "etcd-server:\n  Installed: (none)\n  Candidate: 3.3.25+dfsg-7ubuntu0.22.04.1\n"}}}
expect:
  refused: {where: m1, what: "etcd 3.3.25+dfsg-7ubuntu0.22.04.1 from the host's distribution is too old for Kubernetes 1.28.15, which needs 3.4.13 or later", remedy: "Etcd.external().programs(folder)"}
