# etcd reads its certificates for each connection, so nothing restarts.
restarting: m1
arguments: [issue-new, etcd-ca]
defining: {renew: [kubeadm, certs, renew]}
files:
  /etc/kubernetes/pki/etcd/server.crt: old
  /etc/kubernetes/pki/etcd/peer.crt: old
  /etc/kubernetes/pki/etcd/healthcheck-client.crt: old
  /etc/kubernetes/pki/apiserver-etcd-client.crt: old
  /var/lib/kubelet/: {}
answers:
  kubeadm certs renew *: echo new >"/etc/kubernetes/pki/${3/#etcd-/etcd/}.crt"
calls:
  - kubeadm certs renew etcd-server
  - kubeadm certs renew etcd-peer
  - kubeadm certs renew etcd-healthcheck-client
  - kubeadm certs renew apiserver-etcd-client
after: {/etc/kubernetes/pki/*.crt: new}
