use: master
files:
  /opt/disk/snapshot: precious
start: mount --bind /opt/disk /var/lib/kha/backups
calls: []
exit: 1
output: 'nothing was deleted, because the reset would delete files on these mounts; unmount them, then plan again: /var/lib/kha/backups'
