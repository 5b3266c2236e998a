# It has run, but not done its work.
cluster: {system: {services: [work]}}
given:
  m1:
    units: {work.service: enabled failed}
    commands: {systemctl show *: "Type=oneshot\nRemainAfterExit=no\nConditionResult=yes\nConditionTimestampMonotonic=7\nInactiveExitTimestampMonotonic=8"}
expect:
  change: work.service does not run
  ops: ["systemd: start work.service"]
