cluster: {masters: [m1], second-addresses: {m1: "fd00::1", w1: "fd00::11"}}
given:
  w1:
    units: {firewalld.service: enabled active}
    commands:
      grep -rhs*: |
        <zone target="ACCEPT">
          <source address="10.0.0.1"/>
          <source address="10.0.0.11"/>
          <source address="10.244.0.0/16"/>
        </zone>
on: w1
expect:
  change: firewalld refuses traffic that the cluster needs
  ops:
    - run firewall-cmd -q --zone=trusted --add-source=fd00::1 --add-source=fd00::11 --add-source=fd02::/56
    - run firewall-cmd -q --permanent --zone=trusted --add-source=fd00::1 --add-source=fd00::11 --add-source=fd02::/56
proof: false
