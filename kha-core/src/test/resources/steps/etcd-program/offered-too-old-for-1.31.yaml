cluster: {kubernetes: 1.31.2}
given: {m1: {commands: {apt-cache policy etcd-server: "etcd-server:\n  Installed: (none)\n  Candidate: 3.4.23-4+b4\n"}}}
expect:
  refused: {where: m1, what: "too old for Kubernetes 1.31.2, which needs 3.5.11 or later", remedy: "Etcd.external().programs(folder)"}
