cluster: {kubectl-users: ops}
given:
  m1:
    commands: {"sh -c * ops": "1000:1000\n/home/ops\n\n600 1000:1000\ncertificate-authority-data: QQ==\nserver: https://10.0.0.80:8443\nclient-certificate-data: T0xE\n"}
    files: {/etc/kubernetes/admin.conf: "server: https://10.0.0.80:8443\ncertificate-authority-data: QQ==\nclient-certificate-data: Qg==\n"}
proof: false
expect:
  change: a kubeconfig is missing, or has an outdated certificate
  ops:
    - 'run setpriv --reuid=1000 --regid=1000 --init-groups sh -c set -e; mkdir -p -m 750 "$1"; new=$(mktemp "$1/.config.XXXXXX"); trap ''rm -f "$new"'' EXIT; cat >"$new"; chown "$2" "$new"; sync "$new"; mv -T "$new" "$1/config" write-kubeconfig /home/ops/.kube 1000:1000'
# The home directory is known only from the first answer.
plan-asks: ["m1 File[path=/home/ops/.kube/config, depth=SECRET]"]
