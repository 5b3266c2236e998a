use: begin
arguments: [stop, pod, kube-apiserver]
files: {/run/kha-drill-kube-apiserver: '1000', /etc/kubernetes/manifests/kube-apiserver.yaml: the manifest}
start: spawn kube-apiserver
calls: [kill -KILL kube-apiserver]
after: {/etc/kubernetes/manifests/kube-apiserver.yaml: null, /etc/kubernetes/kha-drill-kube-apiserver.yaml: the manifest}
again: {exit: 1}
