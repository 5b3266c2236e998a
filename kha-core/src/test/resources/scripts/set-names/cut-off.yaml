# The first attempt is killed. The second fails, and goes back to the state before the first; a file that the user has removed stays away.
use: ordinary
files: {/etc/kubernetes/cloud.conf: mine}
answers:
  kubeadm init phase certs apiserver *: |
    [ ! -e /etc/kubernetes/cloud.conf ] || { rm /etc/kubernetes/cloud.conf; builtin kill -KILL $$; }
    exit 1
reliable: {'*': the two runs are the failures}
calls: [kubeadm init phase certs apiserver *]
exit: 137
after:
  /etc/kubernetes/cloud.conf: null
  /etc/kubernetes/pki/apiserver.*: null
  /var/lib/kha/before-kubeadm*: {}
  /run/kha-settings.yaml: {}
again:
  exit: 1
  output: [The settings of the host were rolled back.]
  after: {/etc/kubernetes/pki/apiserver.*: old, /var/lib/kha/before-kubeadm*: null}
