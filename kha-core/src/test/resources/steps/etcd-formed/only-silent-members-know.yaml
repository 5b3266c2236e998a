given:
  m2: {silent: true}
expect:
  refused: {where: m1, what: some etcd members do not answer, remedy: "reachable; if that cannot be done, delete"}
