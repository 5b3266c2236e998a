cluster: {system: {ports: [30000-32767/tcp]}}
given:
  m1:
    units: {firewalld.service: enabled active}
    commands:
      grep -rs*: |
        /etc/firewalld/zones/public.xml:  <port port="30080" protocol="tcp"/>
        /etc/firewalld/zones/public.xml:  <port port="31000" protocol="udp"/>
expect:
  change: the firewall does not let in 30000-30079/tcp, 30081-32767/tcp
  ops:
    - write /var/lib/kha/settings/ports-opened 0600
    - run firewall-cmd -q --add-port=30000-30079/tcp
    - run firewall-cmd -q --permanent --add-port=30000-30079/tcp
    - run firewall-cmd -q --add-port=30081-32767/tcp
    - run firewall-cmd -q --permanent --add-port=30081-32767/tcp
  contents: {/var/lib/kha/settings/ports-opened: "firewalld 30000-30079/tcp\nfirewalld 30081-32767/tcp\n"}
proof: false
