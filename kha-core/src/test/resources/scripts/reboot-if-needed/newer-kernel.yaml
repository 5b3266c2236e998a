# The reboot ends the script. The host boots its old kernel again, and still reboots only once for this update.
use: not-needed
files: {/boot/vmlinuz-6.1.0-11-amd64: '', /var/lib/kha/rebooted: "2025-12\n"}
calls: [uname -r, systemctl reboot --no-block]
exit: 137
after: {/state/boots: boot, /var/lib/kha/rebooted: 2026-01}
again: {exit: 0, calls: []}
