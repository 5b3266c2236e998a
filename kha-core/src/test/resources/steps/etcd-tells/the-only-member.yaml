cluster: {masters: [m1]}
given: {m1: {files: {/var/lib/etcd/member: folder, /etc/systemd/system/kha-etcd.service: "of another configuration"}}}
expect: satisfied
