# The host had the file at its adoption.
use: master
files: {/var/lib/kha/settings/super-admin: ''}
calls: [kubeadm version -o short, ...]
after: {/var/lib/kubelet/config.yaml: new, /etc/kubernetes/super-admin.conf: key}
