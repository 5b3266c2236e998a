cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.1.4, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
expect:
  change: runc is not installed; containerd is not installed
  ops:
    - apt install ca-certificates
    - write /var/lib/kha/containerd 0644
    - write /usr/local/sbin/runc 0755
    - write /usr/local/bin/containerd 0755
    - write /usr/local/bin/ctr 0755
    - write /usr/local/lib/systemd/system/containerd.service 0644
    - write /etc/systemd/system/containerd.service.d/50-kha.conf 0644
    - write /usr/local/bin/containerd-shim-runc-v2 0755
    - "systemd: reload containerd.service"
  contents:
    /var/lib/kha/containerd: ["/usr/local/bin/ctr 2.1.4 ", "/usr/local/sbin/runc 1.3.2 "]
    /usr/local/lib/systemd/system/containerd.service: [ExecStart=/usr/local/bin/containerd, KillMode=process, Delegate=yes]
