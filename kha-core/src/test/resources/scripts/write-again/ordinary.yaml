# kubeadm must not find the key of a lost certificate, or an empty kubeconfig.
restarting: m1
arguments: [/etc/kubernetes/pki/etcd/peer.crt, /etc/kubernetes/scheduler.conf, /etc/kubernetes/manifests/etcd.yaml, /etc/kubernetes/manifests/kube-scheduler.yaml]
defining: {documents: [printf, '%s', 'kind: "InitConfiguration"'], has_data: [compgen, -G, '/var/lib/etcd/member/wal/*.wal']}
files:
  /var/lib/etcd/member/wal/: {}
  /var/lib/etcd/member/wal/0.wal: log
  /etc/kubernetes/pki/ca.crt: "both\n"
  /etc/kubernetes/pki/etcd/peer.key: old
  /etc/kubernetes/scheduler.conf: ''
answers:
  kubeadm init phase kubeconfig scheduler *: |
    [ ! -e /etc/kubernetes/scheduler.conf ] && echo 'certificate-authority-data: b25l' >/etc/kubernetes/scheduler.conf
  kubeadm init phase *: ''
  systemctl try-restart kubelet: ''
calls:
  - kubeadm init phase certs etcd-peer *
  - kubeadm init phase kubeconfig scheduler *
  - kubeadm init phase etcd local *
  - kubeadm init phase control-plane scheduler *
  - systemctl try-restart kubelet
after:
  /etc/kubernetes/pki/etcd/peer.key: null
  /etc/kubernetes/scheduler.conf: 'certificate-authority-data: Ym90aAo='
  /run/kha-settings.yaml: {mode: 600}
