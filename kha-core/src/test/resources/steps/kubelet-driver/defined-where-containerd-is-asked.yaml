cluster: {kubelet: {cgroupDriver: systemd}}
given:
  m1: {commands: {containerd config dump: "version = 3\n  SystemdCgroup = false\n"}}
expect: satisfied
