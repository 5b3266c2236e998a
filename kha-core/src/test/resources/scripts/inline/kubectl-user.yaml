command: [sh, -c, {constant: KubectlUsers.SCRIPT}]
arguments: [ann]
files:
  /home/ann b/.kube/config: {mode: 600, text: "    server: https://10.0.0.10:8443\n    client-key-data: secret\n"}
answers:
  id -u ann: echo 1000
  id -g ann: echo 100
  getent passwd ann: echo ann:x:1000:100::/home/ann b:/bin/sh
calls: [id -u ann, id -g ann, getent passwd ann]
output: "1000:100\n/home/ann b\n\n600 0:0\nserver: https://10.0.0.10:8443\n"
