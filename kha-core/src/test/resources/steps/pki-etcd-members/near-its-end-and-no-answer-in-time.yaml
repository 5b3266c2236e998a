given: {m1: {files: {/etc/kubernetes/pki/etcd/ca.crt: {ca: three etcd-ca}, /etc/kubernetes/pki/etcd/ca.key: {ca-key: three etcd-ca, mode: "0600"}}}}
done: [{on: m1, days-ago: 300}]
cluster: {renew-before: 90}
but: {m1: {commands: {"env ETCDCTL_API=3 *": {exit: 137}}}}
expect: {unknown: "m1: cannot read the output of `etcd-health env ETCDCTL_API=3 /usr/bin/etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key endpoint health`: it did not end within 20 s"}
