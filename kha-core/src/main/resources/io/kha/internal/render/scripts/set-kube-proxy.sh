# plan: write the settings of kube-proxy, and restart its pods node by node
within 120 'the API does not answer' as_master -n kube-system get daemonset kube-proxy --ignore-not-found -o name
[[ $said = */kube-proxy* ]] || exit 0 # some networks replace kube-proxy
within 60 'kube-proxy cannot be given its settings' phase addon kube-proxy
version=$(as_master -n kube-system get configmap kube-proxy -o 'jsonpath={.metadata.resourceVersion}') # spares the pods a second restart
# kube-proxy has no probe. Without some seconds of trial, settings with which it ends would reach every node.
within 60 'kube-proxy cannot be restarted' as_master -n kube-system patch daemonset kube-proxy \
  -p "{\"spec\": {\"minReadySeconds\": 5, \"template\": {\"metadata\": {\"annotations\": {\"io.kha/digest\": \"$version\"}}}}}"
as_master -n kube-system rollout status daemonset/kube-proxy --request-timeout 0 --timeout "$1" ||
  fail 'kube-proxy does not run with these settings: see `kubectl -n kube-system logs -l k8s-app=kube-proxy`'
