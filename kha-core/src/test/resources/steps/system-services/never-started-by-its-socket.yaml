# Longhorn looks for iscsid's process. systemd shows a condition that it has not tested as not met.
cluster: {system: {services: [work]}}
given:
  m1:
    units: {work.service: enabled, work.socket: enabled active}
    commands: {systemctl show *: "Type=notify\nConditionResult=no\nConditionTimestampMonotonic=0\nInactiveExitTimestampMonotonic=0"}
expect:
  change: work.service does not run
  ops: ["systemd: start work.service"]
