use: sent
arguments: [v1.34.3, dnf, 1.34.3-*, node-labels]
files: {/var/cache/dnf/k8s/packages/kubelet-1.33.4-1.x86_64.rpm: old}
answers:
  dnf * install --downloadonly kubelet-1.34.3-*: echo new >/var/cache/dnf/k8s/packages/kubelet-1.34.3-1.x86_64.rpm
  rpm2cpio *: cat "$1"
  cpio -i --quiet --to-stdout ./usr/bin/kubelet: printf %s "$input"
  install * /usr/bin/kubelet.next: cp "$1" /state/kubelet
calls: [dnf *, ..., install *, ...]
after: {/state/kubelet: new, /var/cache/dnf/k8s/packages/kubelet-1.34.3-1.x86_64.rpm: new}
