given: {m1: {files: {/etc/kubernetes/pki/etcd/ca.crt: {ca: three etcd-ca}, /etc/kubernetes/pki/etcd/ca.key: {ca-key: three etcd-ca, mode: "0600"}}, commands: {"env ETCDCTL_API=3 /usr/bin/etcdctl --endpoints=https://127.0.0.1:2379 *": healthy}}}
done: [{on: m1, days-ago: 300}]
cluster: {renew-before: 90}
but: {m3: {silent: true}}
expect:
  refused: {where: postponed, what: "needs all members, but m3 does not answer", remedy: m3}
