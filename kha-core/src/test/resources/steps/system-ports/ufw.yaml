cluster: {system: {ports: [80/tcp, 30000-32767/udp]}}
given:
  m1:
    files:
      /etc/ufw/ufw.conf: "ENABLED=yes\n"
      /etc/ufw/user.rules: "### tuple ### allow tcp 80 0.0.0.0/0 any 0.0.0.0/0 in\n"
      /var/lib/kha/settings/ports-opened: "ufw 443/tcp\n"
expect:
  change: the firewall does not let in 30000-32767/udp
  ops:
    - write /var/lib/kha/settings/ports-opened 0600
    - run ufw delete allow 443/tcp
    - run ufw allow 30000:32767/udp
    - write /var/lib/kha/settings/ports-opened 0600
proof: false
