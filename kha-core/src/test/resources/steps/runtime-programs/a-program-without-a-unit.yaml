cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.1.4, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
given:
  m1:
    commands: {containerd config dump: "version = 3\n"}
expect:
  refused: {where: m1, what: "but no unit", remedy: "remove the binary"}
