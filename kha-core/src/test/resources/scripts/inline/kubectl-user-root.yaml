# Root needs no setpriv.
command: [sh, -c, {constant: UserHome.SCRIPT}]
arguments: [root]
files:
  /root/.kube/cache: ''
answers:
  id *: echo 0
  getent passwd root: echo root:x:0:0::/root:/bin/sh
calls: [id -u root, id -g root, getent passwd root]
output: "0:0\n/root\n\n"
