cluster: {system: {sysctl: {net.ipv4.ip_local_port_range: 20000 29999}}}
given:
  m1:
    sysctls: {net.ipv4.ip_local_port_range: "20000\t29999"}
    files:
      /etc/sysctl.d/zz-kha-system.conf: "net.ipv4.ip_local_port_range = 20000 29999\n"
      /var/lib/kha/settings/sysctl-found: "net.ipv4.ip_local_port_range = 32768 60999\n"
expect: satisfied
