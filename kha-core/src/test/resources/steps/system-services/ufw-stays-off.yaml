# As its package leaves it: the unit starts no firewall.
cluster: {system: {services: [ufw]}}
given:
  m1: {units: {ufw.service: enabled}, files: {/etc/ufw/ufw.conf: "ENABLED=no\n"}}
expect:
  change: ufw.service does not run
  ops: ["systemd: start ufw.service"]
