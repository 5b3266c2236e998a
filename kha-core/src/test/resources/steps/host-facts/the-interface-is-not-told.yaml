given:
  m1: {commands: {ip -o link show dev eth0: {exit: 137}}}
expect: {unknown: "m1: cannot read the output of `ip -o link show dev eth0`: it did not end within 20 s"}
