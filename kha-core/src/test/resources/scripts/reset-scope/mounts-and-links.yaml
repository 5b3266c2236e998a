use: nothing-in-the-way
files:
  /var/log/pods/a 1/: {}
  /var/lib/kha/backups/: {}
  /home/shown/: {}
  /etc/kha: {link: /opt/volume}
start: |
  mount -t tmpfs logs '/var/log/pods/a 1'
  mount --bind /var/lib/kha/backups /home/shown
output: "link /etc/kha\nmount /home/shown\nmount /var/log/pods/a 1\n"
