given:
  m1:
    files: {/etc/containerd/config.toml: "", /var/lib/kha/unfinished-runtime-restart: ""}
    units: {containerd.service: enabled active}
expect:
  change: an earlier run did not finish
  ops:
    - "systemd: enable containerd.service"
    - "systemd: restart containerd.service"
    - remove /var/lib/kha/unfinished-runtime-restart
