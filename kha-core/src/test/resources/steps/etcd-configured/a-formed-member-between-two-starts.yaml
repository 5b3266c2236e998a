done: [m1]
but: {m1: {units: {kha-etcd.service: activating config=}}}
expect: satisfied
