given: {m1: {files: {/etc/kubernetes/pki/etcd/ca.crt: {ca: three etcd-ca}, /etc/kubernetes/pki/etcd/ca.key: {ca-key: three etcd-ca, mode: "0600"}}, commands: {"env ETCDCTL_API=3 /usr/bin/etcdctl --endpoints=https://127.0.0.1:2379 *": healthy}}}
done: [{on: m1, days-ago: 360}]
but: {m3: {silent: true}}
expect:
  refused: {where: m1, what: "(the certificate expires in 5 days), but a renewal needs all other members, and these do not answer: [m3]", remedy: make these members reachable}
