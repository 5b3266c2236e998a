# An unknown field of another kind does not count.
restarting: m1
arguments: [KubeletConfiguration]
defining: {documents: [printf, '%s', "maxPods: 50\n"]}
helpers: |
  unknown() { echo "W0102 10:00:00.000000 1 initconfiguration.go:332] error unmarshaling configuration schema.GroupVersionKind{Group:\"x\", Version:\"v1\", Kind:\"$1\"}: strict decoding error: $2" >&2; }
answers:
  kubeadm config images list --config /run/kha-settings.yaml: |
    unknown KubeProxyConfiguration 'unknown field "mod"'; echo registry.k8s.io/kube-apiserver:v1.36.2
  kubeadm version -o short: echo v1.36.2
calls: [kubeadm config images list *]
output: ''
after:
  /run/kha-settings.yaml: {mode: 600, text: 'maxPods: 50'}
