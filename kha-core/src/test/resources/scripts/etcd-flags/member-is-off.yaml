use: [ordinary, quorum]
calls: [...]
output: 'waiting: a restart of etcd would cost the quorum without m3'
after: {/etc/kubernetes/manifests/etcd.yaml: {has: --quota-backend-bytes=4294967296}}
