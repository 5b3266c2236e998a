# The host gets its earlier flags back, and the kubelet runs with them.
use: kubelet
restarting: w1
arguments: [keep, '', --no-such-flag=1]
helpers: |
  kubelet_works() { [[ $(</state/kubelet) != *no-such-flag* ]]; }
answers:
  as_node get node w1 -o *Ready*: echo KubeletReady
calls: [as_node get node w1 *, systemctl restart kubelet, ..., journalctl -u kubelet *, systemctl restart kubelet]
exit: 1
output: [the kubelet does not report to the API after its restart*failed to parse kubelet flag, The settings of the host were rolled back.]
after:
  /state/kubelet: KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.11"
  /var/lib/kha/settings/kubelet-flag-names: {has: --no-such-flag}
