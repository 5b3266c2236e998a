cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.1.4, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
given:
  m1:
    files: {/etc/os-release: "ID=rocky\nVERSION_ID=9.6\n", /sys/fs/selinux/enforce: "1"}
expect:
  change: runc is not installed; containerd is not installed
  ops:
    - dnf install ca-certificates container-selinux
    - write /var/lib/kha/containerd 0644
    - write /usr/local/sbin/runc 0755
    - write /usr/local/bin/containerd 0755
    - write /usr/local/bin/ctr 0755
    - write /usr/local/lib/systemd/system/containerd.service 0644
    - write /etc/systemd/system/containerd.service.d/50-kha.conf 0644
    - write /usr/local/bin/containerd-shim-runc-v2 0755
    - "systemd: reload containerd.service"
