# m3 goes off while the apiserver ends, and stays off. Nothing may start the new kubelet.
use: [stacked-etcd, quorum]
helpers: |
  serves() { [[ $1 != 10.0.0.13 ]] || running kube-apiserver; }
calls: [..., kill kube-apiserver, ..., 'etcdctl endpoint health --endpoints=https://127.0.0.1:2379']
exit: 1
output: [without m3, The kubelet stays stopped]
after: {/state/kubelet-stopped: ''}
