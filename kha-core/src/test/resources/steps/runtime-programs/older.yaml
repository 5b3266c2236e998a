cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.1.4, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
done:
  - on: m1
    cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.0.6, runc: 1.3.2}}
    inventory: {programs: [runtime/containerd other, runtime/ctr other, runtime/containerd-shim-runc-v2 other, runtime/runc]}
expect:
  change: the host has containerd 2.0.6, not 2.1.4
  ops:
    - write /var/lib/kha/containerd 0644
    - write /usr/local/bin/containerd 0755
    - write /usr/local/bin/ctr 0755
    - write /etc/systemd/system/containerd.service.d/50-kha.conf 0644
    - write /usr/local/bin/containerd-shim-runc-v2 0755
    - "systemd: reload containerd.service"
