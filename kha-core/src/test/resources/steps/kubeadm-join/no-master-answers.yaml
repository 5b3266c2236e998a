given: {m1: {silent: true}, m2: {silent: true}, m3: {silent: true}}
on: w1
expect:
  refused: {where: /etc/kubernetes/pki/ca.crt, what: some masters do not answer, remedy: "reachable; if that cannot be done, delete"}
