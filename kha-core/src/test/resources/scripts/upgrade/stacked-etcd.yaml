# kubeadm's copies of etcd's data go, also that of an earlier upgrade.
use: master
defining: {etcd_size: [du, -sb, /var/lib/etcd/member]}
files:
  /var/lib/etcd/member/db: data
  /etc/kubernetes/tmp/kubeadm-backup-etcd-2026-01-01/etcd/member/db: secrets
  /etc/kubernetes/tmp/kubeadm-backup-manifests-2026-01-01/etcd.yaml: manifest
answers:
  df -Pk /etc/kubernetes: printf '%s\n' Filesystem '/dev/a 0 0 9000000 1% /'
calls: [kubeadm version -o short, df *, ..., kubeadm upgrade apply v1.36.3 --yes]
after: {/var/lib/kubelet/config.yaml: new, /etc/kubernetes/tmp/kubeadm-backup-etcd-*: null}
