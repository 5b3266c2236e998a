use: all-is-committed
files:
  /var/lib/etcd/member/snap/2-275.snap: learner
answers:
  isolated etcd * --force-new-cluster: |
    [ ! -e copy/member/snap/2-275.snap ] || { echo 'panic: removed all voters' && exit 2; }
    serve 'ready to serve client requests'
calls: [..., isolated etcdctl * get *]
after:
  /var/lib/kha/snapshot-0a/*: null
  /var/lib/kha/snapshot-1f/count: '1'
  /var/lib/kha/snapshot-1f/*: {}
