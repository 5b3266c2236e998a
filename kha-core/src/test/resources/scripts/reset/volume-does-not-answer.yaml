# 137 is the status after the time limit.
use: worker
answers:
  umount * --lazy *: real umount "$@"
  umount *: exit 137
reliable: {'*': the case of a worker lets them fail}
calls: [..., umount --no-canonicalize --lazy --internal-only /var/lib/kubelet/pods/1/volumes/data, ...]
after:
  /etc/kubernetes/k*: null
  /etc/kubernetes/pki*: null
  /etc/kha*: null
  /etc/cni/net.d/10-flannel.conflist: null
  /etc/sysctl.d/90-kha.conf: null
  /etc/systemd/system/kubelet.service.d/30-kha-flags.conf: null
  /var/lib/kha/node: null
  /var/lib/kha/rebooted: null
  /var/lib/kha/runs/kubeadm-join*: null
  /var/lib/kubelet/config.yaml: null
  /var/lib/kubelet/pods*: null
  /sys/class/net/cni0: null
  /state/containers: ''
  /state/sandboxes: ''
  /state/leases: of-an-image
  /state/pods-in-memory: null
  /run/netns/cni-1: null
  /state/kubelet: null
  /state/routes: null
  /state/rules: |
    :INPUT DROP
    -A INPUT -p tcp --dport 22 -j ACCEPT
