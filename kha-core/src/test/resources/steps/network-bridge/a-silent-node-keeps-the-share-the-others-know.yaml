given:
  m1:
    files:
      /etc/cni/net.d/10-kha.conflist: '{"ranges": [[{"subnet": "10.244.1.0/24"}]]}'
      /usr/local/sbin/kha-pod-routes: "$ip route replace 10.244.77.0/24 via 10.0.0.2 proto \"$protocol\"\n"
  m2: {silent: true}
expect:
  change: the bridge or its routes are missing or differ
  ops:
    - write /etc/cni/net.d/10-kha.conflist 0644
    - write /usr/local/sbin/kha-pod-routes 0755
    - write /etc/systemd/system/kha-pod-routes.service 0644
    - write /etc/systemd/system/kha-pod-routes.service.d/50-kha.conf 0644
    - "systemd: reload kha-pod-routes.service"
    - "systemd: enable kha-pod-routes.service"
    - "systemd: restart kha-pod-routes.service"
    - run /usr/local/sbin/kha-pod-routes
  contents:
    /usr/local/sbin/kha-pod-routes: [10.244.77.0/24 via 10.0.0.2, 10.244.11.0/24 via 10.0.0.11]
proof: false
