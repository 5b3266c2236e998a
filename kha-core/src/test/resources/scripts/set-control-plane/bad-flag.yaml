# Both manifests are taken back, and the ConfigMap gets nothing.
use: ordinary
helpers: |
  pod_works() { [[ $1 != kube-scheduler || $(<"$2") != *--v=4* ]]; }
calls: [..., kubeadm init phase control-plane scheduler *, systemctl restart kubelet, as_master get --raw /readyz]
exit: 1
output: ['kube-scheduler does not work after its restart: last words of kube-scheduler', The settings of the host were rolled back.]
after: {/run/kha-settings.yaml: {}}
