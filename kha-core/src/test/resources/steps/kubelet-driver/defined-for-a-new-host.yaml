cluster: {kubelet: {cgroupDriver: systemd}}
given:
  m1: {commands: {containerd config dump: "version = 2\n  SystemdCgroup = false\n"}}
expect:
  refused:
    where: m1
    what: the definition gives the kubelet the cgroup driver systemd, but containerd has cgroupfs
    remedy: SystemdCgroup = true
