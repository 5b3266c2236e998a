# Three of the others are a quorum.
use: member-stays-off
helpers: |
  members() { for n in 1 2 3 4 5; do echo "a$n, started, m$n, https://10.0.0.1$n:2380, https://10.0.0.1$n:2379, false"; done; }
calls: [...]
output: ''
after: {/etc/kubernetes/manifests/etcd.yaml: {has: --quota-backend-bytes=4294967296}}
