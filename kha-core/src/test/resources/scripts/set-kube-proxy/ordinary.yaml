use: addons
using: [addons, rolled-around]
arguments: [5]
defining: {documents: [printf, '%s', "mode: ipvs\n"]}
answers:
  system get configmap kube-proxy -o jsonpath={.metadata.resourceVersion}: printf 4711
calls: [system get daemonset/kube-proxy *, ..., kubeadm init phase addon kube-proxy --print-manifest *, system apply *, system get configmap kube-proxy *, system patch *, ..., system rollout status *]
after:
  /state/configmap: 'mode: ipvs'
  /state/kube-proxy: r.example.org/kube-proxy:v1.36.2
  /state/patch: '{"spec": {"minReadySeconds": 5, "template": {"metadata": {"annotations": {"io.kha/digest": "4711"}}, "spec": {"containers": [{"name": "kube-proxy", "image": "r.example.org/kube-proxy:v1.36.2"}]}}}}'
  /run/kha-*.yaml: {}
