arguments: [docker.service]
answers:
  systemctl restart docker.service: ': >/state/restarted'
  systemctl show -p ActiveState docker.service: echo ActiveState=active
  systemctl *: ''
calls:
  - systemctl daemon-reload
  - systemctl show -p ActiveState docker.service
  - systemctl reset-failed docker.service
  - systemctl restart docker.service
after: {/state/restarted: ''}
