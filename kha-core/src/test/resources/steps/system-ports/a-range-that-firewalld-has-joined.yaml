cluster: {system: {ports: [30000-32767/tcp]}}
given:
  m1:
    units: {firewalld.service: enabled active}
    files: {/var/lib/kha/settings/ports-opened: "firewalld 30000-30079/tcp\nfirewalld 30081-32767/tcp\n"}
    commands:
      grep -rs*: |
        /etc/firewalld/zones/public.xml:  <port port="30000-32767" protocol="tcp"/>
expect: satisfied
