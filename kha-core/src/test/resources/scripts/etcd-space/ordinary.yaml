# Of 2048 MiB, 300 are no history. The compaction frees the rest within two seconds after its answer.
use: [etcdctl, disk]
arguments: ['drop the earlier revisions of all keys, and defragment the database', /var/lib/etcd, 2147483648, 1932735284, quota(BYTES)]
files:
  /var/lib/etcd/: ''
  /state/alarms: "memberID:10276657743932975437 alarm:NOSPACE \n"
  /state/file-mib: "2048\n"
  /state/data-mib: "300\n"
  /state/leader: "195\n"
helpers: |
  mib_in_use() {
    [ -e /state/compacted ] || { echo "$(</state/file-mib)" && return; }
    now
    echo $(($(</state/data-mib) + (now < 2 ? 2 - now : 0) * 100))
  }
answers:
  etcdctl alarm list: printf %s "$(</state/alarms)"
  etcdctl endpoint status -w json: |
    printf '[{"Endpoint":"https://10.0.0.11:2379","Status":{"header":{"member_id":10276657743932975437,"revision":4711},"version":"3.6.4","dbSize":%s,"leader":%s,"dbSizeInUse":%s,"dbSizeQuota":2147483648}}]\n' \
      $(($(</state/file-mib) << 20)) "$(</state/leader)" $(($(mib_in_use) << 20))
  etcdctl --command-timeout=20m compact --physical 4711: |
    [ ! -e /state/compacted ] || refuse 'mvcc: required revision has been compacted'
    : >/state/compacted
  etcdctl --command-timeout=20m defrag: mib=$(mib_in_use) && echo "$mib" >/state/file-mib
calls: [etcdctl alarm list, etcdctl endpoint status *, etcdctl * compact *, ..., df -Pk /var/lib/etcd, etcdctl endpoint status *, etcdctl endpoint status *, etcdctl * defrag, etcdctl endpoint status *]
after: {/state/compacted: '', /state/file-mib: '300'}
