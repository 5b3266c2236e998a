# The file is taken back with the manifest.
use: with-files
helpers: |
  pod_works() { [[ $1 != kube-apiserver || $(<"$2") != *--v=4* ]]; }
calls: [..., kubeadm init phase control-plane apiserver *, ..., systemctl restart kubelet, as_master get --raw /readyz]
exit: 1
output: ['kube-apiserver does not work after its restart', The settings of the host were rolled back.]
after: {/run/kha-settings.yaml: {}, /etc/own/keys.yaml: old}
