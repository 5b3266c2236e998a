# An upgrade that failed long ago has left its copy. The host goes back to the files that it has now, and a removed file stays away.
use: kubelet-does-not-start
files:
  /var/lib/kha/before-kubeadm/var/lib/kubelet/config.yaml: "maxPods: 30\n"
  /var/lib/kha/before-kubeadm/var/lib/kubelet/kubeadm-flags.env: "KUBELET_KUBEADM_ARGS=\"--v=9\"\n"
  /var/lib/kha/before-kubeadm/etc/kubernetes/admin.conf: old
calls: [systemctl restart kubelet, ..., systemctl restart kubelet]
exit: 1
output: [The settings of the host were rolled back.]
after:
  /state/kubelet: KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.11"
  /var/lib/kha/settings/kubelet-flag-names: {has: --no-such-flag}
  /var/lib/kha/before-kubeadm*: null
