done: [m1]
but: {m1: {units: {kha-etcd.service: activating config=}, files: {/var/lib/kha/etcd-formed: absent}}}
expect: satisfied
