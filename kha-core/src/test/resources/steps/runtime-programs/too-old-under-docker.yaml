cluster: {kubernetes: 1.38.0, downloads: {containerd: 2.1.4, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
given:
  m1:
    units: {containerd.service: enabled active, docker.socket: enabled inactive}
    commands:
      containerd config dump: "version = 2\n  [plugins.\"io.containerd.grpc.v1.cri\"]\n    enable_unprivileged_ports = false\n"
      containerd --version: "containerd github.com/containerd/containerd 1.6.20~ds1 1.6.20~ds1-1+b1\n"
expect:
  refused: {where: m1, what: "Docker on this host would use", remedy: "systemctl disable --now docker.socket docker.service"}
