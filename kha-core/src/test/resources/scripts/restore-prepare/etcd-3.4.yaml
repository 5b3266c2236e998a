# It has no etcdutl, and cannot raise the revision.
use: ordinary
answers:
  tool etcdutl *: |
    echo 'exec: "etcdutl": executable file not found in $PATH' >&2 && exit 127
  tool etcdctl snapshot restore --help: options --initial-cluster
  tool etcdctl snapshot restore *: restore "${@:5}"
reliable: {'*': the ordinary case lets them fail}
calls: [df *, tool etcdutl * --help, tool etcdctl * --help, tool etcdctl snapshot restore *, sync *]
after:
  /var/lib/etcd/restored/member/snap/db: {text: backup --name=m1 --initial-cluster-token=kha-13c0, mode: '600'}
