# The definition's flags are replaced, those that it had earlier or in a run that was cut off go, and kubeadm's stay.
use: kubelet
restarting: w1
arguments: [download, --v --node-labels, --max-pods=50, '--node-labels=a="b"']
files:
  /var/lib/kubelet/kubeadm-flags.env: {mode: 600, text: "KUBELET_KUBEADM_ARGS=\"--node-ip=10.0.0.21 --v=4 --max-pods=20 --cut-off=1\"\n"}
  /var/lib/kha/settings/kubelet-flag-names: "--cut-off\n"
answers:
  as_node get node * -o *Ready*: echo KubeletReady
  kubeadm upgrade node phase kubelet-config: "echo 'maxPods: 50' >/var/lib/kubelet/config.yaml"
calls:
  - as_node get node w1 *
  - kubeadm upgrade node phase kubelet-config
  - systemctl restart kubelet
  - systemctl show -p MainPID kubelet
  - as_node -n kube-node-lease get lease w1 *
  - as_node -n kube-node-lease get lease w1 *
  - systemctl show -p MainPID kubelet
  - as_node get node w1 *
after:
  /var/lib/kubelet/config.yaml: 'maxPods: 50'
  /var/lib/kubelet/kubeadm-flags.env: KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.21 --max-pods=50 --node-labels=a=\"b\""
  /state/kubelet: {has: --max-pods=50}
  /var/lib/kha/settings/kubelet-flag-names: {has: "--v\n--node-labels\n--max-pods\n"}
