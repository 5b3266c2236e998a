cluster: {masters: [m1]}
given:
  m1: {files: {/var/lib/kha/etcd-formed: ""}}
expect:
  refused: {where: m1, what: the host has no etcd data, remedy: "If the data is lost, restore a backup"}
