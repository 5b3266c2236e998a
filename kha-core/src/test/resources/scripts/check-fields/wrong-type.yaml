use: ordinary
answers:
  kubeadm config images list *: echo 'cannot unmarshal string into Go struct field KubeletConfiguration.maxPods' >&2; exit 1
calls: [kubeadm config images list *]
exit: 1
output: "kubeadm does not accept the definition's settings: cannot unmarshal string"
after: {/run/kha-settings.yaml: {}}
