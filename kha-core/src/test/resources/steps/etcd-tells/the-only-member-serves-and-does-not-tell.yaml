cluster: {masters: [m1]}
given: {m1: {files: {/var/lib/etcd/member: folder, /etc/systemd/system/kha-etcd.service: "of another configuration"}}}
but:
  m1:
    commands:
      "env ETCDCTL_API=3 /usr/bin/etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key endpoint health": ""
      "env ETCDCTL_API=3 /usr/bin/etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member list -w json": {exit: 1, err: context deadline exceeded}
expect:
  change: a member needs a restart, but etcd's member list is unknown
  ops: ["wait until etcd returns its member list"]
proof: false
