cluster: {kubernetes: 1.33.4, kubelet: {cgroupDriver: systemd, featureGates: {KubeletCgroupDriverFromCRI: false}}}
given:
  m1: {commands: {containerd config dump: "version = 3\n  SystemdCgroup = false\n"}}
expect:
  refused: {where: m1, what: containerd has cgroupfs, remedy: or remove the driver from the definition}
