given: {m1: {commands: {apt-cache policy etcd-server: "etcd-server:\n  Installed: (none)\n  Candidate: 3.4.23-4+b4\n  Version table:\n     3.4.23-4+b4 500\n"}}}
expect:
  refused: {where: m1, what: "etcd 3.4.23-4+b4 from the host's distribution is too old for Kubernetes 1.36.2, which needs 3.5.24 or later", remedy: "Etcd.external().programs(folder)"}
