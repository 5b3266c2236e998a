cluster: {kubectl-users: ops}
given:
  m1: {commands: {"sh -c * ops": {exit: 1}}, files: {/etc/kubernetes/admin.conf: "server: x\n"}}
expect:
  refused: {where: m1, what: the user ops should get a kubeconfig, remedy: create the user}
