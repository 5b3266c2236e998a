given:
  m1:
    files: {/etc/kubernetes/pki/ca.crt: {ca: one kubernetes}, /etc/kubernetes/pki/ca.key: {ca-key: one kubernetes, mode: "0600"}, /var/lib/kha/control-plane: "", /etc/kubernetes/kubelet.conf: x}
    commands: {containerd config dump: "version = 3\nSystemdCgroup = true\n"}
  w1: {commands: {containerd config dump: "version = 3\nSystemdCgroup = false\n"}}
on: w1
expect:
  change: the host has not joined
  ops:
    - "wait until the host reaches the API at 10.0.0.80:8443"
    - write /etc/kubernetes/kha-discovery.conf 0600
    - write /etc/kubernetes/kha-join.yaml 0600
    - run kubeadm join --config /etc/kubernetes/kha-join.yaml
    - write /var/lib/kha/node 0644
    - remove /etc/kubernetes/kha-discovery.conf
  later: [/etc/kubernetes/kha-discovery.conf]
asks:
  - m1 File[path=/etc/kubernetes/pki/ca.key, depth=SECRET]
