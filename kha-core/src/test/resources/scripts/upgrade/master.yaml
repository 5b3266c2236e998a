# A master is not Ready at first.
use: api
arguments: [v1.36.3, kubeadm, upgrade, apply, v1.36.3, --yes]
files:
  /etc/kubernetes/admin.conf: {mode: 600, text: old}
  /var/lib/kubelet/config.yaml: old
answers:
  kubeadm version -o short: echo v1.36.3
  as_admin get nodes --no-headers -l node-role.kubernetes.io/master: ''
  as_admin get nodes --no-headers -l node-role.kubernetes.io/control-plane: now; if ((now < 3)); then echo m2 NotReady; else echo m2 Ready; fi
  kubeadm upgrade apply *: now; ((now >= 3)) && echo new >/var/lib/kubelet/config.yaml && echo key >/etc/kubernetes/super-admin.conf
  kubeadm upgrade node: echo new >/var/lib/kubelet/config.yaml
calls: [kubeadm version -o short, as_admin get nodes *, ..., kubeadm upgrade apply v1.36.3 --yes]
after: {/var/lib/kubelet/config.yaml: new}
