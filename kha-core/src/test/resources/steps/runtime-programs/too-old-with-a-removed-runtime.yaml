cluster: {downloads: {containerd: 2.1.4, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
given:
  m1:
    units: {containerd.service: enabled active}
    files: {/etc/containerd/config.toml: "  runtime_type = 'io.containerd.runc.v1'\n"}
    commands:
      containerd config dump: "version = 2\n  [plugins.\"io.containerd.grpc.v1.cri\"]\n    disable_apparmor = false\n"
      containerd --version: "containerd github.com/containerd/containerd 1.4.13~ds1 1.4.13~ds1-1~deb11u4\n"
expect:
  refused: {where: m1, what: "io.containerd.runc.v1', which containerd 2.1.4 does not support", remedy: "io.containerd.runc.v2"}
