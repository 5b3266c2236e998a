cluster: {proxy: 8443}
done: [{on: m1, step: endpoint/proxy, cluster: {proxy: 8443, masters: [m1, m2, m4]}}]
but:
  m1: {files: {/etc/kubernetes/kubelet.conf: x, /var/lib/kha/control-plane: ""}}
  w1: {silent: true}
expect:
  change: the record of which absent nodes missed a change of masters is out of date
  ops: [write /etc/kha/apiservers/absent 0644]
  contents: {/etc/kha/apiservers/absent: ["w1 10.0.0.1 10.0.0.2 10.0.0.4"]}
