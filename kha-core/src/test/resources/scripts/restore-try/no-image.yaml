use: ordinary
answers:
  tool etcd --version: echo not found >&2 && exit 1
calls: [..., tool etcd --version]
exit: 1
output: 'cannot be pulled or started: not found'
