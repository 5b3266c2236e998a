given: {m1: {commands: {ip -o addr show: {exit: 137}}}}
expect:
  unknown: "m1: cannot read the output of `ip -o addr show`: it did not end within 20 s"
