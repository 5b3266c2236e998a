use: vip-check-passes
answers:
  /etc/kha/keepalived-check: now; ((now < 4))
calls: [/etc/kha/keepalived-check]
exit: 1
