use: [control-plane, certificates]
restarting: m1
arguments: [kubeadm, certs, renew]
calls: [kubeadm certs renew admin.conf]
after:
  /etc/kubernetes/admin.conf: {has: 'client: new'}
