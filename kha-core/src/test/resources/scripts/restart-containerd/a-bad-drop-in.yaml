use: running
answers: {containerd config dump: echo failed to unmarshal TOML >&2; exit 1}
calls: [systemctl show *, containerd config dump]
exit: 1
output: 'containerd refuses its configuration, so kha did not restart it with that: failed to unmarshal TOML'
