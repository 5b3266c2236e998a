cluster: {system: {services: [ufw]}}
given:
  m1: {units: {ufw.service: disabled}, files: {/etc/ufw/ufw.conf: "ENABLED=yes\n"}}
expect:
  refused: {where: m1, what: without rules for the cluster, remedy: start ufw.service yourself}
