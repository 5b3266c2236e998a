use: [control-plane, certificates]
restarting: m1
arguments: [in-turn, apiserver admin.conf, kubeadm, certs, renew]
calls:
  - kubeadm certs renew apiserver
  - kubeadm certs renew admin.conf
  - as_master get --raw /readyz
after:
  /etc/kubernetes/pki/apiserver.*: new
  /etc/kubernetes/admin.conf: {has: 'client: new'}
  /etc/kubernetes/manifests/kube-apiserver.yaml: {has: io.kha/restarted}
  /etc/kubernetes/manifests/kube-controller-manager.yaml: {has: io.kha/restarted}
  /etc/kubernetes/manifests/kube-scheduler.yaml: {has: io.kha/restarted}
