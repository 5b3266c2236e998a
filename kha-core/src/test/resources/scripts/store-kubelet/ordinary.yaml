# The master writes the ConfigMap, and leaves its own kubelet alone.
use: kubelet
restarting: m1
defining: {documents: [printf, '%s', "maxPods: 50\n"]}
answers:
  kubeadm init phase upload-config kubelet --config /run/kha-settings.yaml: echo "$(<"${!#}")" >/state/configmap
calls: [kubeadm init phase upload-config kubelet *]
after:
  /run/kha-settings.yaml: {mode: 600}
  /state/configmap: 'maxPods: 50'
