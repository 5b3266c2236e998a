inventory: {machines: {kubelet: x86_64}}
given:
  m1: {commands: {uname -m: {exit: 137}}}
expect: {unknown: "m1: cannot read the output of `uname -m`: it did not end within 20 s"}
