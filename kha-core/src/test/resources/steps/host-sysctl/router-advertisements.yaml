# eth0 has a route from a router, and eth0.7 an address. NetworkManager listens on eth1, and nobody advertises on eth2.
cluster: {second-addresses: {m1: "fd00::1", m2: "fd00::2", m3: "fd00::3", w1: "fd00::11"}}
given:
  m1:
    sysctls: {net.bridge.bridge-nf-call-ip6tables: "1", net.bridge.bridge-nf-call-iptables: "1", net.ipv4.ip_forward: "1", net.ipv6.conf.all.forwarding: "0"}
    commands:
      ip -6 route show proto ra: |
        default via fe80::1 dev eth0 metric 1024 expires 1795sec hoplimit 64 pref medium
        default via fe80::1 dev eth1 metric 100 pref medium
      ip -o addr show: |
        3: eth0.7    inet6 2001:db8:7::1c/64 scope global dynamic mngtmpaddr \       valid_lft 86391sec preferred_lft 14391sec
        5: eth2    inet6 fd00::1/64 scope global \       valid_lft forever preferred_lft forever
      grep -rs --include=accept_ra*: |
        /proc/sys/net/ipv6/conf/eth0/accept_ra:1
        /proc/sys/net/ipv6/conf/eth0.7/accept_ra:1
        /proc/sys/net/ipv6/conf/eth2/accept_ra:1
expect:
  change: settings are missing, or not set at each boot
  ops:
    - write /etc/sysctl.d/90-kha.conf 0644
    - sysctl net.ipv6.conf.eth0.accept_ra=2
    - sysctl net.ipv6.conf.eth0/7.accept_ra=2
    - sysctl net.ipv6.conf.all.forwarding=1
    - sysctl net.ipv6.conf.default.forwarding=1
proof: false
