use: not-needed
answers:
  dnf needs-restarting -r: echo 'Reboot is required to fully utilize these updates.'; exit 1
tolerated: {dnf *: 'a host may lack dnf or its plugin, which both fail too'}
calls: [uname -r, dnf needs-restarting -r, systemctl reboot --no-block]
exit: 137
after: {/state/boots: boot, /var/lib/kha/rebooted: 2026-01}
again: {exit: 0, calls: []}
