command: [bash, -c, {template: etcd-voters}, etcd-voters]
arguments: [/var/lib/etcd/member]
calls: []
output: ''
