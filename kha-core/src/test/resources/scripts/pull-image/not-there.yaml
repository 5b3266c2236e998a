use: by-the-cri
arguments: [coredns, need, crictl, v1.36.2, r.io]
answers:
  crictl * pull r.io/coredns:v1: echo not found >&2; exit 1
calls: [..., crictl *, ...]
exit: 1
output: 'r.io/coredns:v1 cannot be pulled: not found'
