arguments: [kha-snapshot.service]
answers:
  systemctl restart kha-snapshot.service:
  journalctl *: echo 'no room'
calls: [systemctl restart kha-snapshot.service]
