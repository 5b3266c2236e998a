use: running
using: [containerd-back]
arguments: [/etc/containerd/conf.d/dropped.toml, /etc/containerd/conf.d/new.toml, /etc/containerd/config.toml]
files:
  /etc/containerd/config.toml: {text: new, mode: '600'}
  /etc/containerd/conf.d/new.toml: new
  /etc/containerd/conf.d/foreign.toml: foreign
  /etc/kha/containerd-before/etc/containerd/config.toml: {text: earlier, mode: '600'}
  /etc/kha/containerd-before/etc/containerd/conf.d/dropped.toml: earlier
answers:
  systemctl show * ExecMainStart*: echo ActiveState=active; ls /state
reliable: {'*': 'any failure takes the files back, and the step writes them before the script runs again'}
calls: [..., systemctl restart containerd.service, ctr plugins ls, ...]
after:
  /state/restarted: ''
  /etc/kha/containerd-before/*: null
