use: control-plane
restarting: m1
using: [addons]
arguments: [kube-apiserver]
defining: {documents: [printf, '%s', 'kind: "ClusterConfiguration"']}
files:
  /etc/own/keys.yaml: {text: new, mode: 600}
  /var/lib/kha/settings/files-before/etc/own/keys.yaml: {text: old, mode: 600}
answers:
  as_master -n kube-system get configmap kubeadm-config *: ''
  kubeadm init phase control-plane * --config /run/kha-settings.yaml: |
    sed -i '/restarted:/d; /--v=4/d; s/^    image:/    - --v=4\n&/' "/etc/kubernetes/manifests/kube-$4.yaml"
  kubeadm init phase upload-config kubeadm --config /run/kha-settings.yaml: ''
  systemctl restart kubelet: ''
reliable:
  kubeadm init phase control-plane *: takes the file back, as in bad-file; not the script writes it again, but the step
calls:
  - kubeadm init phase control-plane apiserver *
  - as_master get --raw /readyz
  - as_master * get configmap kubeadm-config *
  - kubeadm init phase upload-config kubeadm *
output: ''
after:
  /etc/kubernetes/manifests/kube-apiserver.yaml: {has: --v=4}
  /run/kha-settings.yaml: {mode: 600}
