# A master writes the ConfigMap first, leaves the flags alone when it is given none, and waits for its apiserver.
use: kubelet
restarting: m1
arguments: [upload, '']
defining: {documents: [printf, '%s', "maxPods: 50\n"]}
files: {/etc/kubernetes/manifests/kube-apiserver.yaml: "kind: Pod\n"}
answers:
  as_node get node m1 -o *Ready*: echo KubeletReady
  kubeadm init phase upload-config kubelet --config /run/kha-settings.yaml: echo "$(<"${!#}")" >/state/configmap
  kubeadm upgrade node phase kubelet-config: echo "$(</state/configmap)" >/var/lib/kubelet/config.yaml
  as_master get --raw /readyz: echo ok
calls:
  - as_node get node m1 *
  - kubeadm init phase upload-config kubelet *
  - kubeadm upgrade node phase kubelet-config
  - systemctl restart kubelet
  - ...
  - as_master get --raw /readyz
after:
  /run/kha-settings.yaml: {mode: 600}
  /state/configmap: 'maxPods: 50'
  /var/lib/kubelet/config.yaml: 'maxPods: 50'
  /state/kubelet: {}
