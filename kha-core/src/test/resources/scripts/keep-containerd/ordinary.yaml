arguments: [/etc/containerd/conf.d/new.toml, /etc/containerd/config.toml]
files:
  /etc/containerd/config.toml: {text: logins, mode: '600'}
calls: []
after:
  /etc/kha/containerd-before/etc/containerd/config.toml: {text: logins, mode: '600'}
