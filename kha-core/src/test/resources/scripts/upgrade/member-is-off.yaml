# kubeadm swaps etcd's manifest as soon as it may run on.
use: [apiserver-before-etcd, quorum]
answers:
  kubeadm upgrade node: |
    echo '[upgrade/staticpods] Preparing for "etcd" upgrade'
    until [ -e /tmp/asked ]; do _pause 0.01; done
    rm /tmp/asked
    while read -r _ _ state _ </proc/$$/stat && [ "$state" = T ]; do _pause 0.01; done
    [ -d /proc/$$ ] && [ "$state" != Z ] || exit
    serves 10.0.0.13 || : >/state/swapped-too-early
    echo '- --cert-file=/etc/kubernetes/pki/etcd/new.crt' >/etc/kubernetes/manifests/etcd.yaml
calls: [..., systemctl stop kubelet, kill kube-apiserver, ..., kill etcd, systemctl start kubelet]
output: 'waiting: a restart of etcd would cost the quorum without m3'
after: {/etc/kubernetes/manifests/etcd.yaml: {has: new.crt}}
