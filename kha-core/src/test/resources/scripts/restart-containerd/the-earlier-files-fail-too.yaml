# The copy goes all the same, or the next failure would put it over what the user has mended by hand.
use: with-a-copy
answers:
  systemctl restart containerd.service: ': >/state/tried; exit 1'
  systemctl is-active *: exit 3
  journalctl *: echo containerd has no such plugin
calls: [..., systemctl restart containerd.service, ..., systemctl restart containerd.service]
exit: 1
output: containerd has no such plugin
after:
  /state/tried: ''
  /etc/kha/containerd-before/*: null
  /etc/containerd/config.toml: {text: earlier, mode: '600'}
  /etc/containerd/conf.d/dropped.toml: earlier
  /etc/containerd/conf.d/new.toml: null
