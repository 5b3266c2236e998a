use: not-needed
files: {/run/reboot-required: ''}
calls: [systemctl reboot --no-block]
exit: 137
after: {/state/boots: boot, /var/lib/kha/rebooted: 2026-01, /run/reboot-required: null}
again: {exit: 0, calls: []}
