given: {m1: {files: {/etc/kubernetes/pki/etcd/ca.crt: {ca: three etcd-ca}, /etc/kubernetes/pki/etcd/ca.key: {ca-key: three etcd-ca, mode: "0600"}}, commands: {"env ETCDCTL_API=3 /usr/bin/etcdctl --endpoints=https://127.0.0.1:2379 *": healthy}}}
done: [{on: m1, days-ago: 300}]
cluster: {renew-before: 90}
expect:
  change: the certificate expires in 65 days
  ops:
    - wait until the other etcd members are healthy
    - wait until all members in etcd's member list are healthy
    - remove /etc/kubernetes/pki/etcd/server.crt
    - write /etc/kubernetes/pki/etcd/server.key 0600
    - write /etc/kubernetes/pki/etcd/server.crt 0644
    - remove /etc/kubernetes/pki/etcd/peer.crt
    - write /etc/kubernetes/pki/etcd/peer.key 0600
    - write /etc/kubernetes/pki/etcd/peer.crt 0644
    - wait until etcd has a quorum and m1 takes part
  later:
    - /etc/kubernetes/pki/etcd/server.key
    - /etc/kubernetes/pki/etcd/server.crt
    - /etc/kubernetes/pki/etcd/peer.key
    - /etc/kubernetes/pki/etcd/peer.crt
asks: ["m1 File[path=/etc/kubernetes/pki/etcd/ca.key, depth=SECRET]"]
