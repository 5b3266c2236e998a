use: kubelet
restarting: w1
arguments: ['10.0.0.10:8443']
files: {/etc/kubernetes/kubelet.conf: {mode: 600, text: "server: https://10.0.0.9:8443\n"}}
answers: {as_node -n kube-node-lease *: echo 'no route to host' >&2; exit 1}
calls: [as_node -n kube-node-lease get lease w1 *]
exit: 1
output: 'the API does not answer the node at 10.0.0.10:8443: no route to host'
