use: running
answers:
  systemctl show *: printf '%s\n' KillMode=process ActiveState=active NeedDaemonReload=yes
  systemctl daemon-reload: ''
calls: [..., systemctl daemon-reload, systemctl reset-failed *, systemctl restart containerd.service, ...]
after: {/state/restarted: ''}
