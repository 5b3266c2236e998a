# What runs in the namespaces. Its files are gone with them, which RehearsedBackupTest shows.
command: [bash, -c, {constant: RehearsalHost.SCRIPT}, rehearse]
arguments: [inside, /opt/apiserver, /opt/etcd, /opt, /registry, snapshot.db.gz=30]
short: {api: kubectl --kubeconfig kubeconfig --request-timeout 90s}
files:
  /opt/etcd: {text: "#!/bin/bash\nread -r <>/dev/idle\n", mode: '0755'}
  /opt/apiserver: {text: "#!/bin/bash\nread -r <>/dev/idle\n", mode: '0755'}
start: |
  echo 'MemAvailable: 2000000 kB' >/tmp/memory && real mount --bind /tmp/memory /proc/meminfo
answers:
  ip link set lo up: ''
  mount -n -t tmpfs * /run: rm -rf /run/rehearsal
  dd of=snapshot.db.gz bs=1M count=30 *: echo data | gzip >snapshot.db.gz
  od *: echo 0
  /opt/etcdutl snapshot restore --help: echo --initial-cluster
  /opt/etcdutl snapshot *: ''
  /opt/etcdctl snapshot restore --help: exit 1
  /opt/etcdctl * endpoint health: ''
  /opt/etcdctl * get /registry/namespaces/kube-system *: echo found
  /opt/etcdctl * get /registry/secrets/ *: echo k8s:enc:secretbox
  api get --raw *: ''
  api get customresourcedefinitions *: printf '%s\n' 'shops a.org v1 v2 v1' 'olds a.org v1 v2' 'unserved a.org v1 '
  api api-resources *: printf '%s\n' componentstatuses secrets shops.a.org; exit 1
  api get shops.v1.a.org *: seq 3
  api get olds.v2.a.org *: echo 'conversion webhook for a.org/v1 failed' >&2; exit 1
  api get secrets *: seq 2
reliable: {od *: restore-alarms has cases of its own}
calls: [ip *, mount *, ..., /opt/etcdutl snapshot status *, /opt/etcdutl snapshot restore *, ..., api get secrets *]
output: "encrypted\ntotal 5 2\nskipped 1 olds.a.org\ncount 3 shops.a.org\ncount 2 secrets\n"
after: {/run/rehearsal/*: {}}
