command: [bash, -c, {template: drill}, /usr/local/sbin/kha-drill]
arguments: [begin, unit, kubelet.service]
files: {/usr/local/sbin/kha-drill: '', /etc/systemd/system/: {}}
answers:
  cut -d. -f1 /proc/uptime: now; echo $((1000 + now))
  systemctl enable --quiet kha-drill-kubelet.service:
  systemctl start kha-drill-kubelet.service: touch /state/stopped
  systemctl start --no-block kubelet.service: rm -f /state/stopped
reliable: {cut *: it only asks the kernel, systemctl start --no-block *: it comes only after a failure}
calls: [cut *, systemctl enable *, systemctl start kha-drill-kubelet.service]
after:
  /run/kha-drill-kubelet.service: '1000'
  /state/stopped: ''
  /usr/local/sbin/kha-drill: {optional: true} # a failure removes it, and kha writes it again
  /etc/systemd/system/kha-drill-kubelet.service:
    has:
      - ExecStartPre=/usr/local/sbin/kha-drill stop unit kubelet.service
      - ExecStart=/usr/local/sbin/kha-drill hold unit kubelet.service
      - ExecStopPost=/usr/local/sbin/kha-drill back unit kubelet.service
