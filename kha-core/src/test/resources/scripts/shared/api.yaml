# The ways in which scripts call kubectl.
short:
  as_node: kubectl --kubeconfig /etc/kubernetes/kubelet.conf --server https://10.0.0.10:8443 --request-timeout 15s
  as_admin: kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 15s
  as_master: kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 15s --server https://10.0.0.11:6443
