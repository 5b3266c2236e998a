use: ordinary
files:
  /etc/kha/containerd-before/etc/containerd/config.toml: what has worked
calls: []
