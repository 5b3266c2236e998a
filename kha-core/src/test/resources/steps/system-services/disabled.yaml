cluster: {system: {services: [iscsid, fstrim.timer]}}
given:
  m1: {units: {iscsid.service: disabled active, fstrim.timer: enabled}}
expect:
  change: a boot would not start iscsid.service; fstrim.timer does not run
  ops: ["systemd: enable iscsid.service", "systemd: start fstrim.timer"]
