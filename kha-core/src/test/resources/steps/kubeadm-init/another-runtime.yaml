given: {m1: {commands: {docker info *: "systemd\n", containerd config dump: "SystemdCgroup = true\n"}}}
cluster: {kubernetes: 1.23.17, runtime: docker}
done: [{on: m1, cluster: {kubernetes: 1.23.17, runtime: containerd}}]
expect:
  refused: {where: m1, what: "differ from the definition: runtime (/run/containerd/containerd.sock -> /var/run/dockershim.sock)", remedy: in /etc/kubernetes/kha-init.yaml}
