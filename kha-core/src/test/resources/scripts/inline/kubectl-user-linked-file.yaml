command: [sh, -c, {constant: UserHome.SCRIPT}]
arguments: [ann]
files:
  /home/ann/.kube/config: {link: /etc/kubernetes/admin.conf}
  /etc/kubernetes/admin.conf: {mode: 600, text: "    server: https://10.0.0.10:8443\n"}
answers:
  id -u ann: echo 1000
  id -g ann: echo 100
  getent passwd ann: echo ann:x:1000:100::/home/ann:/bin/sh
  setpriv --reuid=1000 --regid=100 --init-groups *: shift 3; "$@"
calls: [id -u ann, id -g ann, getent passwd ann, setpriv --reuid=1000 --regid=100 --init-groups sh -c *]
output: "1000:100\n/home/ann\nlink\n600 0:0 f43c38f3fe45ff30d013a6be0ccc673c750393fbe873ccb2eb1e929c5a7bdbd3\nserver: https://10.0.0.10:8443\n"
