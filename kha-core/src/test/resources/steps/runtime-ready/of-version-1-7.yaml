# It cannot report its cgroup driver, so the kubelet takes that from its configuration.
cluster: {kubernetes: 1.38.0}
given:
  m1:
    files: {/etc/containerd/config.toml: ""}
    units: {containerd.service: enabled active}
    commands: {containerd config dump: "version = 2\n  [plugins.\"io.containerd.grpc.v1.cri\"]\n    enable_unprivileged_ports = false\n"}
expect: satisfied
