given: {m1: {files: {/etc/kubernetes/pki/ca.crt: {ca: one kubernetes}, /etc/kubernetes/pki/ca.key: {ca-key: one kubernetes, mode: "0600"}}}}
cluster: {kubernetes: 1.14.10, args: {of: KUBELET, are: {v: "4"}}}
done: [{on: w1, cluster: {kubernetes: 1.14.10, args: {of: KUBELET, are: {v: "2"}}}}]
on: w1
expect:
  refused: {where: w1, what: "differ from the definition: --v", remedy: in /etc/kubernetes/kha-join.yaml}
