given:
  m1:
    files: {/var/lib/kha/control-plane: "", /etc/kubernetes/kubelet.conf: x, /etc/kubernetes/super-admin.conf: x, /var/lib/kha/settings/super-admin: ""}
expect: satisfied
