use: nothing-in-the-way
files:
  /etc/kubernetes/admin.conf: null
  /etc/kubernetes: {link: /home/disk}
  /home/disk/: {}
start: mount -t tmpfs disk /home/disk && echo admin >/home/disk/admin.conf
output: through /etc/kubernetes
