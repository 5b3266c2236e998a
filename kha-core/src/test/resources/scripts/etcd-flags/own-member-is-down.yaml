# Its restart costs nothing, and may bring the quorum back.
use: [ordinary, quorum]
helpers: |
  serves() { false; }
calls: [...]
after: {/etc/kubernetes/manifests/etcd.yaml: {has: --quota-backend-bytes=4294967296}}
