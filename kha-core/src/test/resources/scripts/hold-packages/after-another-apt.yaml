# unattended-upgrades has dpkg's lock at first.
arguments: [kubeadm, kubelet]
answers:
  apt-mark hold *: |
    [ -e /tmp/asked ] || { touch /tmp/asked; echo 'dpkg: error: dpkg frontend lock was locked by another process with pid 7' >&2; exit 100; }
    echo "${*:2}" >/state/held
calls: [apt-mark hold kubeadm kubelet]
after: {/state/held: kubeadm kubelet}
