use: ordinary
answers:
  kubeadm init phase addon kube-proxy --help: echo '  --config'
  kubeadm init phase addon kube-proxy --config /run/kha-settings.yaml: cat "${!#}" >/state/configmap
calls: [..., kubeadm init phase addon kube-proxy --config *, ...]
after: {/state/configmap: 'mode: ipvs', /state/kube-proxy: {}, /state/patch: {}, /run/kha-*.yaml: {}}
