# Hidden files, other pods, and copies elsewhere of a manifest that is in its place do not count.
command: [{constant: NodeFilesWhole.FILES}]
files: {/var/lib/kha/control-plane: '', /etc/kubernetes/manifests/: {}, /root/: {}}
setup: |
  pod() { printf 'metadata:\n  name: %s\n  namespace: kube-system\nspec:\n  containers:\n  - image: x\n    name: etcd\n' "$1" >"$2"; }
  for file in /etc/kubernetes/manifests/{etcd.yaml,.etcd.yaml,saved} /root/etcd.yaml; do pod etcd $file; done
  pod etcd-backup /etc/kubernetes/manifests/user.yml
  pod kube-scheduler /root/kube-scheduler.yaml
calls: []
output: "whole /etc/kubernetes/manifests/etcd.yaml\ncopy etcd /etc/kubernetes/manifests/saved\ncopy kube-scheduler /root/kube-scheduler.yaml"
