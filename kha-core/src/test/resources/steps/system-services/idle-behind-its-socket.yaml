# The next client starts it again.
cluster: {system: {services: [work]}}
given:
  m1:
    units: {work.service: enabled, work.socket: enabled active}
    commands: {systemctl show *: "Type=notify\nConditionResult=yes\nConditionTimestampMonotonic=7\nInactiveExitTimestampMonotonic=8"}
expect: satisfied
