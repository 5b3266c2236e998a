cluster: {system: {ports: [443/tcp]}}
given:
  m1:
    units: {firewalld.service: enabled active}
    commands:
      grep -rs*: |
        /etc/firewalld/zones/public.xml:  <rule family="ipv4">
        /etc/firewalld/zones/public.xml:    <source address="192.0.2.0/24"/>
        /etc/firewalld/zones/public.xml:    <port port="443" protocol="tcp"/>
        /etc/firewalld/zones/public.xml:    <accept/>
        /etc/firewalld/zones/public.xml:  </rule>
expect:
  change: the firewall does not let in 443/tcp
  ops:
    - write /var/lib/kha/settings/ports-opened 0600
    - run firewall-cmd -q --add-port=443/tcp
    - run firewall-cmd -q --permanent --add-port=443/tcp
proof: false
