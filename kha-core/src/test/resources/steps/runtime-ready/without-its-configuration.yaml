# What was written for it before it was installed was lost; it would have another cgroup driver than the others.
given:
  m1:
    units: {containerd.service: enabled active}
    commands: {containerd config dump: "SystemdCgroup = false\n"}
expect:
  change: the runtime has no configuration
  ops:
    - "systemd: stop containerd.service"
    - write /etc/containerd/config.toml 0644
    - "systemd: enable containerd.service"
    - "systemd: start containerd.service"
