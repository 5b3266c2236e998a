use: control-plane
restarting: m1
using: [addons]
arguments: [kube-apiserver, kube-scheduler]
defining: {documents: [printf, '%s', 'kind: "ClusterConfiguration"']}
answers:
  as_master -n kube-system get configmap kubeadm-config *: |
    printf '%s\n' 'dns:' '  disabled: true' 'proxy:' '  disabled: true'
  kubeadm init phase control-plane * --config /run/kha-settings.yaml: |
    file=/etc/kubernetes/manifests/kube-$4.yaml
    sed -i '/restarted:/d; /--v=4/d; s/^    image:/    - --v=4\n&/' "$file"
  kubeadm init phase upload-config kubeadm --config /run/kha-settings.yaml: cp /run/kha-settings.yaml /state/kubeadm-config
  systemctl restart kubelet: ''
calls:
  - kubeadm init phase control-plane apiserver *
  - as_master get --raw /readyz
  - kubeadm init phase control-plane scheduler *
  - as_master * get configmap kubeadm-config *
  - kubeadm init phase upload-config kubeadm *
output: ''
after:
  /etc/kubernetes/manifests/kube-apiserver.yaml: {has: --v=4}
  /etc/kubernetes/manifests/kube-scheduler.yaml: {has: --v=4}
  /run/kha-settings.yaml: {mode: 600}
  /state/kubeadm-config: "kind: \"ClusterConfiguration\"\ndns: {disabled: true}\nproxy: {disabled: true}"
