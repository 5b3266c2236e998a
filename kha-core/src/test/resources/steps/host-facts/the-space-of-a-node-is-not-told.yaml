given:
  m1: {files: {/etc/kubernetes/kubelet.conf: ""}, commands: {"df -Pk *": {exit: 137}}}
expect: {unknown: "m1: cannot read the output of `df -Pk /etc /usr /var/lib`: it did not end within 20 s"}
