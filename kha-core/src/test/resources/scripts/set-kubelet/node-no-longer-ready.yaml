use: kubelet
restarting: w1
arguments: [keep, '', --resolv-conf=/missing]
files: {/state/kubelet: ''}
answers:
  as_node get node w1 -o *Ready*: |
    if [[ $(</state/kubelet) = *missing* ]]; then echo KubeletNotReady; else echo KubeletReady; fi
calls: [as_node get node w1 *, systemctl restart kubelet, ..., as_node get node w1 *, systemctl restart kubelet]
exit: 1
output: [the node is no longer Ready, The settings of the host were rolled back.]
after:
  /state/kubelet: KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.11"
  /var/lib/kha/settings/kubelet-flag-names: {has: --resolv-conf}
