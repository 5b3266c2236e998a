cluster: {kubectl-users: root ops}
given:
  m1:
    commands: {"sh -c * root": "0:0\n/root\n", "sh -c * ops": "1000:100\n/home/ops\n\n"}
    files: {/etc/kubernetes/admin.conf: "server: https://10.0.0.80:8443\ncertificate-authority-data: QQ==\nclient-certificate-data: Qg==\n"}
proof: false
expect:
  change: a kubeconfig is missing, or has an outdated certificate
  ops:
    - mkdir /root/.kube 0750
    - write /root/.kube/config 0600
    - 'run setpriv --reuid=1000 --regid=100 --init-groups sh -c set -e; mkdir -p -m 750 "$1"; new=$(mktemp "$1/.config.XXXXXX"); trap ''rm -f "$new"'' EXIT; cat >"$new"; chown "$2" "$new"; sync "$new"; mv -T "$new" "$1/config" write-kubeconfig /home/ops/.kube 1000:100'
  contents:
    /root/.kube/config: "server: https://10.0.0.80:8443\ncertificate-authority-data: QQ==\nclient-certificate-data: Qg==\n"
