cluster: {kubectl-users: ops}
given:
  m1:
    commands: {"sh -c * ops": {exit: 127, out: "1000:1000\n/home/ops\n", err: "sh: setpriv: not found\n"}}
    files: {/etc/kubernetes/admin.conf: "server: x\n"}
expect:
  refused: {where: m1, what: "kha cannot act as the user ops to write a kubeconfig: sh: setpriv: not found", remedy: install setpriv}
