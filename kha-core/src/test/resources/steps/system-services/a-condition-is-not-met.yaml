# No start would change that.
cluster: {system: {services: [work]}}
given:
  m1:
    units: {work.service: enabled}
    commands: {systemctl show *: "Type=simple\nConditionResult=no\nConditionTimestampMonotonic=7\nInactiveExitTimestampMonotonic=0"}
expect: satisfied
