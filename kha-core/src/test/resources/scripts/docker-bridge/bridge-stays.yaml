# Docker runs again also after a failure.
use: ordinary
answers:
  ip link delete docker0: echo 'Operation not permitted' >&2; exit 2
calls: [..., ip link delete docker0, systemctl start docker]
exit: 2
