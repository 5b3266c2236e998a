use: with-a-copy
answers:
  systemctl restart containerd.service: |
    : >/state/tried
    [ ! -e /etc/containerd/conf.d/new.toml ] && : >/state/restarted
  systemctl is-active *: exit 3
  journalctl *: echo containerd has no such plugin
calls: [..., systemctl restart containerd.service, ..., systemctl restart containerd.service, ...]
exit: 1
output: [containerd has no such plugin, containerd's configuration was rolled back]
again: {exit: 0}
after:
  /state/tried: ''
  /state/restarted: ''
  /etc/kha/containerd-before/*: null
  /etc/containerd/config.toml: {text: earlier, mode: '600'}
  /etc/containerd/conf.d/dropped.toml: earlier
  /etc/containerd/conf.d/new.toml: null
