# The earlier certificate comes back with its key.
use: ordinary
answers: {kubeadm init phase certs apiserver *: echo 'bad name' >&2; exit 1}
calls: [kubeadm init phase certs apiserver *, systemctl restart kubelet]
exit: 1
output: [bad name, The settings of the host were rolled back.]
after: {/run/kha-settings.yaml: {}}
