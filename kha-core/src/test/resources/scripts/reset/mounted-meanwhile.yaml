# The second check finds what was mounted while the pods stopped.
use: master
files:
  /opt/disk/: {}
answers:
  docker rm -f kha-nginx: ': >/state/containers; mount --bind /opt/disk /var/lib/kha/backups'
reliable:
  '*': the script fails anyway
calls: [..., docker rm -f kha-nginx, ...]
exit: 1
output: 'nothing was deleted*/var/lib/kha/backups'
after:
  /state/containers: ''
  /state/*.service: 'off'
