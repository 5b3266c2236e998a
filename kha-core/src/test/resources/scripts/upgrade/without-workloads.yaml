# The kubelet and the other clients on this host end only after the restarted apiserver has closed its port.
use: [mirror-pod, apiserver-before-etcd]
answers:
  kubeadm upgrade node: |
    echo '[upgrade/staticpods] Preparing for "etcd" upgrade'
    echo '[upgrade/staticpods] Preparing for "kube-apiserver" upgrade'
    echo '[upgrade/staticpods] Moving new manifest to "/etc/kubernetes/manifests/kube-apiserver.yaml" and backing up old manifest'
  systemctl start kubelet: rm -f /state/kubelet-stopped; running kube-apiserver || stubborn=yes static_pods
  as_admin --request-timeout 3s delete --raw *: |
    [[ -e /state/kubelet-stopped && $input = *'"uid": "1"'* ]] || : >/state/wrong-deletion
  ss -ltnp: |
    [ -e /tmp/listened ] || { : >/tmp/listened; running kube-apiserver; echo "LISTEN *:6443 users:((\"kube-apiserver\",pid=$pid,fd=3))"; }
calls:
  - ...
  - kill etcd
  - systemctl start kubelet
  - ss -ltnp
  - systemctl stop kubelet
  - kill kube-controller-manager
  - kill kube-scheduler
  - kill -KILL kube-apiserver
  - as_admin * delete --raw /api/v1/namespaces/kube-system/pods/kube-apiserver-m1 *
  - systemctl start kubelet
