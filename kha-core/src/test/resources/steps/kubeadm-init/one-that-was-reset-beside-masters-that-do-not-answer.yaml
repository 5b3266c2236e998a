given: {m1: {files: {/var/lib/kha/control-plane: ""}, runs: {kubeadm-init: DONE 0}}, m2: {silent: true}}
expect:
  refused: {where: control plane, what: some masters do not answer, remedy: "reachable; if that cannot be done, delete"}
