given:
  m1:
    units: {firewalld.service: enabled active}
    files: {/var/lib/kha/settings/ports-opened: "firewalld 6000-7000/tcp\n"}
expect:
  change: the definition has dropped 6000-7000/tcp
  ops:
    - run firewall-cmd -q --remove-port=6000-7000/tcp
    - run firewall-cmd -q --permanent --remove-port=6000-7000/tcp
    - run firewall-cmd -q --add-port=6443/tcp
    - run firewall-cmd -q --permanent --add-port=6443/tcp
    - remove /var/lib/kha/settings/ports-opened
