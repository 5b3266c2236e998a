cluster: {kubectl-users: ops}
given:
  m1:
    commands: {"sh -c * ops": "1000:1000\n/home/ops\ndenied\n"}
    files: {/etc/kubernetes/admin.conf: "server: x\n"}
expect:
  refused: {where: m1, what: the user ops cannot read or replace /home/ops/.kube/config, remedy: make ops the owner}
