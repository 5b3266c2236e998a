given: {m3: {silent: true}}
expect:
  refused: {where: control plane, what: some masters do not answer, remedy: "reachable; if that cannot be done, delete"}
