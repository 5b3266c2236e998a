cluster: {kubectl-users: root ops}
given:
  m1:
    commands: {"sh -c * root": "0:0\n/root\n", "sh -c * ops": "1000:100\n/home/ops\n\n"}
    files: {/etc/kubernetes/admin.conf: "server: https://10.0.0.80:8443\ncertificate-authority-data: QQ==\nclient-certificate-data: Qg==\n"}
proof: false
expect:
  change: a kubeconfig is missing, or has an outdated certificate
  ops: [mkdir /root/.kube 0750, write /root/.kube/config 0600, write /home/ops/.kube/config 0600]
  contents:
    /home/ops/.kube/config: "server: https://10.0.0.80:8443\ncertificate-authority-data: QQ==\nclient-certificate-data: Qg==\n"
