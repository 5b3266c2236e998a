use: with-a-copy
answers:
  containerd config dump: echo failed to unmarshal TOML >&2; exit 1
calls: [systemctl show *, systemctl show *, containerd config dump, systemctl show *]
exit: 1
output: [failed to unmarshal TOML, containerd's configuration was rolled back]
after:
  /etc/kha/containerd-before/*: null
  /etc/containerd/config.toml: {text: earlier, mode: '600'}
  /etc/containerd/conf.d/dropped.toml: earlier
  /etc/containerd/conf.d/new.toml: null
