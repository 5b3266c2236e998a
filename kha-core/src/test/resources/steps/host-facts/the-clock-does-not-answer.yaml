inventory: {machines: {kubelet: x86_64}}
given:
  m1: {commands: {date +%s: {exit: 137}}}
expect: {unknown: "m1: cannot read the output of `date +%s`: it did not end within 20 s"}
