cluster: {etcd: [e1, e2, e3]}
inventory: {machines: {kubelet: x86_64, etcd: aarch64}}
on: e1
expect:
  refused: {where: e1, what: "the host is x86_64, but etcd is for aarch64", remedy: provide binaries for x86_64}
