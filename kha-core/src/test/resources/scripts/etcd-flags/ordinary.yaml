use: control-plane
using: quorum
restarting: m1
defining:
  manifest_etcd: [printf, '%s', "component: etcd\n- --data-dir=/etc/kubernetes/data\n- --quota-backend-bytes=4294967296\n"]
files:
  /etc/kubernetes/manifests/etcd.yaml: {mode: 600, text: "component: etcd\n- --data-dir=/etc/kubernetes/data\n"}
calls: []
after: {/etc/kubernetes/manifests/etcd.yaml: {has: --quota-backend-bytes=4294967296}}
