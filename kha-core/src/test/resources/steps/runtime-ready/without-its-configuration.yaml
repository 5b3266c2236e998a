# What was written for it before it was installed was lost; it would have another cgroup driver than the others.
given:
  m1:
    units: {containerd.service: enabled active}
    commands: {containerd config dump: "SystemdCgroup = false\n"}
expect:
  change: the runtime has no configuration
  ops:
    - write /var/lib/kha/unfinished-runtime-restart 0644
    - write /etc/containerd/config.toml 0644
    - "systemd: enable containerd.service"
    - "systemd: restart containerd.service"
    - remove /var/lib/kha/unfinished-runtime-restart
