# Empty, with zero bytes, and cut at a block. A missing last line break is no damage, and an old bootstrap kubeconfig is as good as none.
command: [{constant: NodeFilesWhole.FILES}]
files:
  /etc/kubernetes/kubelet.conf: no line break
  /etc/kubernetes/bootstrap-kubelet.conf: "old\n"
  /etc/kubernetes/pki/etcd/peer.key: ''
  /var/lib/kha/before-kubeadm/var/lib/kubelet/config.yaml: "maxPods: 110\n"
  /var/lib/kubelet/cpu_manager_state: ''
  /var/lib/kubelet/memory_manager_state: '{}'
  /var/lib/cni/results/cbr0-1f-eth0: ''
setup: |
  head -c 4096 /dev/zero | tr '\0' A >/etc/kubernetes/admin.conf
  { echo half; head -c 900 /dev/zero; } >/etc/kubernetes/scheduler.conf
start: touch -d '-1 hour' /etc/kubernetes/bootstrap-kubelet.conf
calls: []
output: |-
  damaged /etc/kubernetes/admin.conf
  whole /etc/kubernetes/kubelet.conf
  damaged /etc/kubernetes/scheduler.conf
  damaged /etc/kubernetes/pki/etcd/peer.key
  whole /var/lib/kha/before-kubeadm/var/lib/kubelet/config.yaml
  damaged /var/lib/kubelet/cpu_manager_state
  damaged /var/lib/cni/results/cbr0-1f-eth0
