cluster: {system: {ports: [80/tcp, 443/tcp, 6443/tcp, 7946/udp]}}
given:
  m1:
    units: {firewalld.service: enabled active}
    files: {/etc/firewalld/firewalld.conf: "DefaultZone=public\n"}
    commands:
      grep -rs*: |
        /etc/firewalld/zones/public.xml:  <port protocol="tcp" port="70-90"/>
        /etc/firewalld/zones/public.xml:  <port port="7946" protocol="udp"/>
        /etc/firewalld/zones/internal.xml:  <port port="443" protocol="tcp"/>
expect:
  change: the firewall does not let in 443/tcp
  ops:
    - write /var/lib/kha/settings/ports-opened 0600
    - run firewall-cmd -q --add-port=443/tcp
    - run firewall-cmd -q --permanent --add-port=443/tcp
  contents: {/var/lib/kha/settings/ports-opened: "firewalld 443/tcp\n"}
proof: false
