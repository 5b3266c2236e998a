# Debian has no dnf. 6.1.0-9 is older than 6.1.0-10, and a rescue kernel does not count.
arguments: [2026-01]
files: {/boot/vmlinuz-6.1.0-9-amd64: '', /boot/vmlinuz-6.1.0-10-amd64: '', /boot/vmlinuz-0-rescue-1f: ''}
answers:
  uname -r: echo 6.1.0-10-amd64
  dnf needs-restarting -r: exit 127
  systemctl reboot --no-block: rm -f /run/*; echo boot >>/state/boots; builtin kill -KILL $$
reliable: {uname -r: it only asks the kernel}
calls: [uname -r, dnf needs-restarting -r]
