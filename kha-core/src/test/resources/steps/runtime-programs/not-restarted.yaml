cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.1.4, runc: 1.3.2}}
done:
  - on: m1
    cluster: {kubernetes: 1.36.2, downloads: {containerd: 2.1.4, runc: 1.3.2}}
    inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
but:
  m1:
    units: {containerd.service: enabled active}
expect:
  change: containerd has not been restarted with its new binaries
  ops:
    - "systemd: reload containerd.service"
    - "systemd: restart containerd.service"
