use: [hosted-control-plane, stop-apiserver]
calls: [kill -KILL kube-apiserver]
after: {/etc/kubernetes/manifests/kube-apiserver.yaml: null, /etc/kubernetes/kha-drill-kube-apiserver.yaml: the manifest}
again: {exit: 1}
