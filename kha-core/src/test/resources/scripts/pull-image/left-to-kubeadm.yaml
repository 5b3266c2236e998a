use: not-there
arguments: [coredns, try, crictl, v1.36.2, r.io]
calls: [..., crictl *, ...]
