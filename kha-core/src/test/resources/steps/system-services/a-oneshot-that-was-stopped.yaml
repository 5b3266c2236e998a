# It would have stayed active.
cluster: {system: {services: [work]}}
given:
  m1:
    units: {work.service: enabled}
    commands: {systemctl show *: "Type=oneshot\nRemainAfterExit=yes\nConditionResult=yes\nConditionTimestampMonotonic=7\nInactiveExitTimestampMonotonic=8"}
expect:
  change: work.service does not run
  ops: ["systemd: start work.service"]
