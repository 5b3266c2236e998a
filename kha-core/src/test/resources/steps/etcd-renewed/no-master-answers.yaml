cluster: {etcd: [e1, e2, e3], renew-before: 90}
given:
  m1: {files: {/etc/kubernetes/pki/etcd/ca.crt: {ca: three etcd-ca}, /etc/kubernetes/pki/etcd/ca.key: {ca-key: three etcd-ca, mode: "0600"}}}
  e1: {files: {/etc/kubernetes/pki/etcd/ca.crt: {ca: three etcd-ca}}, commands: {"env ETCDCTL_API=3 /usr/bin/etcdctl --endpoints=https://127.0.0.1:2379 *": healthy}}
done: [{on: e1, days-ago: 300}]
but: {m1: {silent: true}, m2: {silent: true}, m3: {silent: true}}
on: e1
expect:
  refused: {where: /etc/kubernetes/pki/etcd/ca.crt, what: some masters do not answer, remedy: "reachable; if that cannot be done, delete"}
