# The host has booted with the new files, and containerd does not start.
use: with-a-copy
answers:
  systemctl show *: |
    [ -e /state/restarted ] && printf '%s\n' KillMode=process ActiveState=active || echo ActiveState=failed
  containerd config dump: |
    [ ! -e /etc/containerd/conf.d/new.toml ] || { echo failed to unmarshal TOML >&2; exit 1; }
  systemctl is-active *: exit 3
  journalctl *: ''
calls: [..., containerd config dump, ..., systemctl restart containerd.service]
exit: 1
output: [failed to unmarshal TOML, containerd's configuration was rolled back]
again: {exit: 0}
after:
  /state/restarted: ''
  /etc/kha/containerd-before/*: null
  /etc/containerd/config.toml: {text: earlier, mode: '600'}
  /etc/containerd/conf.d/dropped.toml: earlier
  /etc/containerd/conf.d/new.toml: null
