given:
  m1:
    files: {/etc/kubernetes/kubelet.conf: ""}
    commands: {"df -Pk /var/lib/containerd *": "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb 2900000 2794528 105472 96% /var/lib/containerd\n"}
expect: satisfied
