arguments: [/var/lib/etcd/member, '10000', 'https://127.0.0.1:2379']
defining: {etcdctl: [/usr/local/bin/etcdctl], curl_etcd: [curl]}
files:
  /var/lib/etcd/member/snap/db: data
  /state/index: '3000'
helpers: |
  save() { : >/var/lib/etcd/member/snap/0000000000000002-0000000000002711.snap; }
  commit() {
    local index=$(($(</state/index) + 4000))
    echo $index >/state/index
    ((index <= 10000)) || save
  }
answers:
  /usr/local/bin/etcdctl endpoint status -w json: |
    echo "[{\"Status\":{\"raftAppliedIndex\":$(</state/index),\"dbSizeInUse\":1}}]"
  /usr/local/bin/etcdctl --endpoints=* endpoint health: commit
  curl *: commit
calls: [..., 'curl * --data {} https://127.0.0.1:2379/v3/maintenance/alarm?[1-1000]', ...]
after: {/state/index: '11000', /var/lib/etcd/member/snap/*2711.snap: {}}
again: {calls: [/usr/local/bin/etcdctl endpoint status -w json]}
