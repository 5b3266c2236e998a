# m3 goes off while the apiserver ends, and stays off. The member runs on with its manifest.
use: member-is-off
helpers: |
  serves() { [[ $1 != 10.0.0.13 ]] || running kube-apiserver; }
answers:
  kubeadm upgrade node: |
    echo '[upgrade/staticpods] Preparing for "etcd" upgrade'
    until [ -e /state/kubelet-stopped ]; do _pause 0.01; done
    echo new >/etc/kubernetes/manifests/etcd.yaml
    while read -r _ _ state _ 2>/dev/null </proc/$$/stat && [ "$state" != Z ]; do _pause 0.01; done
  systemctl stop kubelet: |
    : >/state/kubelet-stopped
    until [ "$(</etc/kubernetes/manifests/etcd.yaml)" = new ]; do _pause 0.01; done
  systemctl start kubelet: rm -f /state/kubelet-stopped; static_pods
reliable: {systemctl stop kubelet: the stand-in of kubeadm waits for it}
calls: [..., kill kube-apiserver, ..., 'etcdctl endpoint health --endpoints=https://127.0.0.1:2379', systemctl start kubelet]
exit: 1
output: etcd was not restarted, because it would lose its quorum without m3
after:
  /etc/kubernetes/manifests/etcd.yaml: {mode: 600, text: '- --cert-file=/etc/kubernetes/pki/etcd/server.crt'}
  /var/lib/kha/before-kubeadm*: {}
