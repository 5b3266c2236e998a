cluster: {etcd: [e1, e2, e3]}
given: {m1: {silent: true}, m2: {silent: true}, m3: {silent: true}}
on: e1
expect:
  refused: {where: /etc/kubernetes/pki/etcd/ca.crt, what: some masters do not answer, remedy: "reachable; if that cannot be done, delete"}
