command: [sh, -c, {constant: UserHome.SCRIPT}]
arguments: [ann]
files:
  /home/ann b/.kube/config: {mode: 600, text: "    server: https://10.0.0.10:8443\n    client-key-data: secret\n"}
answers:
  id -u ann: echo 1000
  id -g ann: echo 100
  getent passwd ann: echo ann:x:1000:100::/home/ann b:/bin/sh
  setpriv --reuid=1000 --regid=100 --init-groups *: shift 3; "$@"
calls: [id -u ann, id -g ann, getent passwd ann, setpriv --reuid=1000 --regid=100 --init-groups sh -c *]
output: "1000:100\n/home/ann b\n\n600 0:0 7df188d821e20c7a9e6eecb50caae081e0c3d53e28eabd2edee47e1cdd1f62a9\nserver: https://10.0.0.10:8443\n"
