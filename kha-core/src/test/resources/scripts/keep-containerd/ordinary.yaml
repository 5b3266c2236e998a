arguments: [/etc/containerd/conf.d/new.toml, /etc/containerd/config.toml]
files:
  /etc/containerd/config.toml: {text: logins, mode: '600'}
  /etc/containerd/conf.d/foreign.toml: foreign
calls: []
after:
  /etc/kha/containerd-before/etc/containerd/conf.d/foreign.toml: foreign
  /etc/kha/containerd-before/etc/containerd/config.toml: {text: logins, mode: '600'}
