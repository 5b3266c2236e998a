command: [sh, -c, {constant: UserHome.SCRIPT}]
arguments: [ann]
files:
  /home/ann/.kube: {link: /srv/gone}
answers:
  id -u ann: echo 1000
  id -g ann: echo 100
  getent passwd ann: echo ann:x:1000:100::/home/ann:/bin/sh
  setpriv --reuid=1000 --regid=100 --init-groups *: shift 3; "$@"
calls: [id -u ann, id -g ann, getent passwd ann, setpriv --reuid=1000 --regid=100 --init-groups sh -c *]
output: "1000:100\n/home/ann\nlink\n"
