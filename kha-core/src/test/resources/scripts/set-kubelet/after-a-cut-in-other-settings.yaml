# Another definition's change was cut off. The host goes back to the files from before that.
use: kubelet-does-not-start
files:
  /var/lib/kha/before-kubeadm/for-settings/: ''
  /var/lib/kha/before-kubeadm/var/lib/kubelet/kubeadm-flags.env: {mode: 600, text: "KUBELET_KUBEADM_ARGS=\"--v=2\"\n"}
reliable: {'*': 'a failure before the change leaves the copy for the next apply, and one after it takes the files back'}
calls: [systemctl restart kubelet, ..., systemctl restart kubelet]
exit: 1
output: [The settings of the host were rolled back.]
after:
  /var/lib/kubelet/kubeadm-flags.env: KUBELET_KUBEADM_ARGS="--v=2"
  /state/kubelet: KUBELET_KUBEADM_ARGS="--v=2"
  /var/lib/kha/settings/kubelet-flag-names: {has: --no-such-flag}
  /var/lib/kha/before-kubeadm*: null
