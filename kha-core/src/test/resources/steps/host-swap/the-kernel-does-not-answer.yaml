given:
  m1: {commands: {cat /proc/swaps: {exit: 137}}}
expect: {unknown: "m1: cannot read the output of `cat /proc/swaps`: it did not end within 20 s"}
