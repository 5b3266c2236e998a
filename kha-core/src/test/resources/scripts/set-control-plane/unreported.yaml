# The API has the former pod as Ready, and the kubelet never reports. The work counts all the same.
use: ordinary
files: {/state/unreported: ''}
calls: [..., kubeadm init phase upload-config kubeadm *, as_master -n kube-system get pod kube-apiserver-m1 *]
output: 'the API does not show this pod as Ready yet: kube-apiserver'
after:
  /etc/kubernetes/manifests/kube-apiserver.yaml: {has: --v=4}
  /etc/kubernetes/manifests/kube-scheduler.yaml: {has: --v=4}
  /run/kha-settings.yaml: {mode: 600}
  /state/kubeadm-config: {has: ClusterConfiguration}
