# Links are followed. Folders, links that lead nowhere, and a name that would look like two lines are left out.
command: [bash, -c, {constant: Listing.SCRIPT}, diagnose]
arguments: [list, '/var/log/pods/kube-system_*/*', '/etc/my *.conf', /etc/absent]
files:
  /var/log/pods/kube-system_a/0.log: {link: /var/lib/0.log}
  /var/log/pods/kube-system_a/1.log: {link: /var/lib/gone.log}
  /var/log/pods/kube-system_a/folder/: {}
  "/var/log/pods/kube-system_a/2.log\n1 1 x": ''
  /var/log/pods/shop_a/0.log: of a user
  /var/lib/0.log: ended
  /etc/my own.conf: ab
answers:
  stat *: ''
calls:
  - stat -L -c '%s %Y %n' -- /var/log/pods/kube-system_a/0.log '/etc/my own.conf'
