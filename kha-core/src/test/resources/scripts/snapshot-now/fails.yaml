use: ordinary
answers:
  systemctl restart kha-snapshot.service: 'false'
calls: [systemctl restart *, journalctl * --unit=kha-snapshot.service]
exit: 1
output: 'its snapshot has failed: no room'
