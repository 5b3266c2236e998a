cluster: {programs: apt}
given:
  m1:
    commands: {containerd config dump: "version = 2\n  SystemdCgroup = true\n"}
    files:
      /etc/kubernetes/kubelet.conf: ""
      /etc/kubernetes/admin.conf: ""
      /var/lib/kha/control-plane: ""
      /var/lib/kubelet/config.yaml: "cgroupDriver: cgroupfs\n"
      /etc/kubernetes/manifests/kube-apiserver.yaml: "image: registry.k8s.io/kube-apiserver:v1.36.2\n"
expect: satisfied
