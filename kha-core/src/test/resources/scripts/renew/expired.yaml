# Neither the kubelet nor the API works, and nothing waits for them.
use: [control-plane, certificates]
restarting: m1
arguments: [at-once, apiserver admin.conf, kubeadm, certs, renew]
files: {/state/kubelet-stopped: ''}
answers: {systemctl try-restart kubelet: ''}
calls:
  - kubeadm certs renew apiserver
  - kubeadm certs renew admin.conf
  - kill kube-apiserver
  - kill kube-controller-manager
  - kill kube-scheduler
  - systemctl try-restart kubelet
after:
  /etc/kubernetes/pki/apiserver.*: new
  /etc/kubernetes/admin.conf: {has: 'client: new'}
