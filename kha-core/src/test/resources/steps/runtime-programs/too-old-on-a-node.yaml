cluster: {downloads: {containerd: 2.1.4, runc: 1.3.2}}
inventory: {programs: [runtime/containerd, runtime/ctr, runtime/containerd-shim-runc-v2, runtime/runc]}
# The node gets it while it is drained.
given:
  m1:
    units: {containerd.service: enabled active}
    files: {/etc/kubernetes/kubelet.conf: x}
    commands:
      containerd config dump: "version = 2\n  [plugins.\"io.containerd.grpc.v1.cri\"]\n    disable_apparmor = false\n"
      containerd --version: "containerd github.com/containerd/containerd 1.4.13~ds1 1.4.13~ds1-1~deb11u4\n"
expect: satisfied
