use: running
answers: {containerd config dump: echo failed to unmarshal TOML >&2; exit 1}
calls: [systemctl show *, containerd config dump]
exit: 1
output: 'containerd runs on as it was, because it refuses its configuration: failed to unmarshal TOML'
