command: [{constant: KeepalivedRuns.CAN_TAKE_VIP}]
answers:
  /etc/kha/keepalived-check:
calls: [/etc/kha/keepalived-check]
