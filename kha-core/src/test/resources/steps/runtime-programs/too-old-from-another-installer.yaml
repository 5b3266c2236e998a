cluster: {downloads: {containerd: 2.1.4, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
given:
  m1:
    units: {containerd.service: enabled active}
    files: {/usr/local/bin/containerd: x, /etc/systemd/system/containerd.service: x}
    commands:
      containerd config dump: "version = 2\n  [plugins.\"io.containerd.grpc.v1.cri\"]\n    disable_apparmor = false\n"
      containerd --version: "containerd github.com/containerd/containerd 1.4.13~ds1 1.4.13~ds1-1~deb11u4\n"
expect:
  refused: {where: m1, what: "others have installed: /etc/systemd/system/containerd.service, /usr/local/bin/containerd", remedy: "install containerd 1.6 or later"}
