# A link that the user has put there after the first read leads to a file of root.
cluster: {kubectl-users: ops}
given:
  m1:
    commands: {"sh -c * ops": "1000:1000\n/home/ops\n\n600 1000:1000 0123abcd\ncertificate-authority-data: QQ==\nserver: https://10.0.0.80:8443\nclient-certificate-data: T0xE\n"}
    files:
      /etc/kubernetes/admin.conf: "server: https://10.0.0.80:8443\ncertificate-authority-data: QQ==\nclient-certificate-data: Qg==\n"
      /home/ops/.kube/config: "of root\n"
expect:
  refused: {where: m1, what: /home/ops/.kube/config has changed while kha was reading it, remedy: again}
plan-asks: ["m1 File[path=/home/ops/.kube/config, depth=SECRET]"]
