cluster: {downloads: {containerd: 2.1.4, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
given:
  m1:
    units: {containerd.service: enabled active}
    commands:
      containerd config dump: "version = 2\n  [plugins.\"io.containerd.grpc.v1.cri\"]\n    disable_apparmor = false\n"
      containerd --version: "containerd github.com/containerd/containerd 1.4.13~ds1 1.4.13~ds1-1~deb11u4\n"
      runc --version: "runc version 1.4.0-0ubuntu1\n"
expect:
  change: the host has containerd 1.4.13, not 2.1.4
  ops:
    - apt install ca-certificates
    - write /var/lib/kha/containerd 0644
    - write /usr/local/bin/containerd 0755
    - write /usr/local/bin/ctr 0755
    - write /usr/local/lib/systemd/system/containerd.service 0644
    - write /etc/systemd/system/containerd.service.d/50-kha.conf 0644
    - write /usr/local/bin/containerd-shim-runc-v2 0755
    - "systemd: reload containerd.service"
    - "systemd: restart containerd.service"
