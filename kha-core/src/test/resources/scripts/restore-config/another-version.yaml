# The backup is from before a patch upgrade.
use: addons
arguments: [local, v1.35.7]
defining: {documents: [printf, '%s', "kubernetesVersion: v1.35.7\netcd:\n  local: {}\n"]}
files: {/state/kubeadm-config: "kubernetesVersion: v1.35.6\netcd:\n  local: {}\n"}
answers:
  kubeadm init phase upload-config kubeadm --config /run/kha-settings.yaml: cat "${!#}" >/state/kubeadm-config
calls: [..., system set image daemonset/kube-proxy *, ..., kubeadm init phase upload-config *]
after:
  /state/kubeadm-config: {has: v1.35.7}
  /state/kube-proxy: r.example.org/kube-proxy:v1.35.7
  /run/kha-settings.yaml: {}
again: {calls: [system get configmap *]}
