use: api
restarting: m1
arguments: [300s]
defining: {documents: [printf, '%s', "mode: ipvs\n"]}
answers:
  as_master -n kube-system get daemonset kube-proxy --ignore-not-found -o name: echo daemonset.apps/kube-proxy
  kubeadm init phase addon kube-proxy --config /run/kha-settings.yaml: cat "${!#}" >/state/configmap
  as_master -n kube-system get configmap kube-proxy -o jsonpath={.metadata.resourceVersion}: printf 4711
  as_master -n kube-system patch daemonset kube-proxy -p *: echo "${!#}" >/state/patch
  as_master -n kube-system rollout status daemonset/kube-proxy --request-timeout 0 --timeout 300s:
calls: [as_master * get daemonset *, kubeadm init phase *, as_master * get configmap *, as_master * patch *, as_master * rollout status *]
after:
  /state/configmap: 'mode: ipvs'
  /state/patch: '{"spec": {"minReadySeconds": 5, "template": {"metadata": {"annotations": {"io.kha/digest": "4711"}}}}}'
  /run/kha-settings.yaml: {}
