given:
  m1: {files: {/etc/kubernetes/pki/ca.crt: {ca: one kubernetes}, /etc/kubernetes/pki/ca.key: {ca-key: one kubernetes, mode: "0600"}}}
  w1: {runs: {kubeadm-join: DONE 0}, files: {/var/lib/kha/node: ""}}
on: w1
expect:
  change: "the host was reset: /etc/kubernetes/kubelet.conf is gone"
  ops:
    - "wait until the host reaches the API at 10.0.0.80:8443"
    - write /etc/kubernetes/kha-discovery.conf 0600
    - remove /var/lib/kha/node
    - write /etc/kubernetes/kha-join.yaml 0600
    - "run kubeadm join --config /etc/kubernetes/kha-join.yaml --ignore-preflight-errors=DirAvailable--etc-kubernetes-manifests,\
      FileAvailable--etc-kubernetes-bootstrap-kubelet.conf,FileAvailable--etc-kubernetes-kubelet.conf,FileAvailable--etc-kubernetes-manifests-kube-apiserver.yaml,\
      FileAvailable--etc-kubernetes-manifests-kube-controller-manager.yaml,FileAvailable--etc-kubernetes-manifests-kube-scheduler.yaml,\
      FileAvailable--etc-kubernetes-pki-ca.crt,Port-10250,Port-10257,Port-10259,Port-6443"
    - write /var/lib/kha/node 0644
    - remove /etc/kubernetes/kha-discovery.conf
  later: [/etc/kubernetes/kha-discovery.conf]
asks:
  - "m1 File[path=/etc/kubernetes/pki/ca.key, depth=SECRET]"
