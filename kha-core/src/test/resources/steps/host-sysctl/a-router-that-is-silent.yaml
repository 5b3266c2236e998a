cluster: {second-addresses: {m1: "fd00::1", m2: "fd00::2", m3: "fd00::3", w1: "fd00::11"}}
given:
  m1:
    sysctls: {net.bridge.bridge-nf-call-ip6tables: "1", net.bridge.bridge-nf-call-iptables: "1", net.ipv4.ip_forward: "1", net.ipv6.conf.all.forwarding: "1", net.ipv6.conf.default.forwarding: "1"}
    files:
      /etc/sysctl.d/90-kha.conf: |
        net.ipv6.conf.eth0.accept_ra = 2
        net.bridge.bridge-nf-call-ip6tables = 1
        net.bridge.bridge-nf-call-iptables = 1
        net.ipv4.ip_forward = 1
        net.ipv6.conf.all.forwarding = 1
        net.ipv6.conf.default.forwarding = 1
    commands:
      ip -6 route show proto ra: ""
      grep -rs --include=accept_ra*: "/proc/sys/net/ipv6/conf/eth0/accept_ra:2\n"
expect: satisfied
