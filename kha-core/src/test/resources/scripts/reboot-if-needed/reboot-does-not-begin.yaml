use: required-by-a-package
answers:
  systemctl reboot --no-block:
calls: [systemctl reboot --no-block]
exit: 1
output: the host has not begun to reboot within two minutes
after: {/run/kha-rebooting: '', /var/lib/kha/rebooted: 2026-01}
again:
  calls: [systemctl reboot --no-block]
