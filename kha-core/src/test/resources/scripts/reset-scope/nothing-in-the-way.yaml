# Neither a pod's volume nor a disk for all of etcd's folder is in the way.
command: [bash, -c, {constant: ResetScope.SURVEY}, reset-scope]
arguments: [/var/lib/etcd]
files:
  /etc/kubernetes/admin.conf: admin
  /var/lib/kha/etcd-formed: ''
  /var/lib/kubelet/pods/1/volumes/data/: {}
  /var/lib/etcd/: {}
  /opt/volume/: {}
  /opt/etcd/member/: {}
start: |
  mount --bind /opt/volume /var/lib/kubelet/pods/1/volumes/data
  mount --bind /opt/etcd /var/lib/etcd
output: ''
