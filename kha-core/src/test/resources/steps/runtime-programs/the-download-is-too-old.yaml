cluster: {kubernetes: 1.38.0, downloads: {containerd: 1.5.18, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
expect:
  refused: {where: m1, what: "downloads containerd 1.5.18, but Kubernetes 1.38.0 needs 1.6", remedy: "set a later one"}
