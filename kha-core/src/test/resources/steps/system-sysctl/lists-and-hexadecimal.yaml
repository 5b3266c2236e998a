cluster: {system: {sysctl: {net.ipv4.ip_local_reserved_ports: "80,90-99", net.ipv4.tcp_fastopen: "0x403"}}}
given:
  m1:
    sysctls: {net.ipv4.ip_local_reserved_ports: "80", net.ipv4.tcp_fastopen: "1027"}
    files:
      /etc/sysctl.d/zz-kha-system.conf: "net.ipv4.ip_local_reserved_ports = 80,90-99\nnet.ipv4.tcp_fastopen = 0x403\n"
      /var/lib/kha/settings/sysctl-found: "net.ipv4.ip_local_reserved_ports = \nnet.ipv4.tcp_fastopen = 1\n"
expect:
  change: net.ipv4.ip_local_reserved_ports is 80, not 80,90-99
  ops:
    - sysctl net.ipv4.ip_local_reserved_ports=80,90-99
