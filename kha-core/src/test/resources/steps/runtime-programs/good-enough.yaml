cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.1.4, runc: 1.3.2}}
given:
  m1:
    units: {containerd.service: enabled active}
    commands:
      containerd config dump: "version = 2\n  [plugins.\"io.containerd.grpc.v1.cri\"]\n    enable_unprivileged_ports = false\n"
      containerd --version: "containerd github.com/containerd/containerd 1.6.20~ds1 1.6.20~ds1-1+b1\n"
expect: satisfied
