cluster: {mtu: 1450}
given:
  m1:
    commands:
      ip -o addr show: |
        3: eth1    inet 10.0.0.1/24 brd 10.0.0.255 scope global eth1\       valid_lft forever preferred_lft forever
      ip -o link show: |
        2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 9000 qdisc mq state UP mode DEFAULT group default qlen 1000\    link/ether 52:54:00:12:34:56
        3: eth1@if7: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1400 qdisc noqueue state UP mode DEFAULT group default\    link/ether 52:54:00:12:34:57
expect:
  refused: {where: m1, what: "pods would get an MTU of 1450, but the host's interface has 1400", remedy: 1400 or less}
