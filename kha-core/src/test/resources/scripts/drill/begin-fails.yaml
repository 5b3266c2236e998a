use: begin
answers:
  systemctl start kha-drill-kubelet.service: touch /state/stopped; exit 1
calls: [cut *, systemctl enable *, systemctl start kha-drill-kubelet.service, systemctl start --no-block kubelet.service]
exit: 1
after: {/usr/local/sbin/kha-drill: null}
