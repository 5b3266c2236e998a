# plan: write the settings of kube-proxy, and restart its pods node by node
# effect: roll kube-proxy
addon daemonset/kube-proxy || exit 0 # some networks replace kube-proxy
within 60 'kube-proxy cannot be given its settings' configure_kube_proxy
version=$(system get configmap kube-proxy -o 'jsonpath={.metadata.resourceVersion}') # spares the pods a second restart
roll_kube_proxy "$wanted" "{\"annotations\": {\"io.kha/digest\": \"$version\"}}"
rolled_around daemonset/kube-proxy kube-proxy "$1" || fail "kube-proxy does not run with these settings: $said"
