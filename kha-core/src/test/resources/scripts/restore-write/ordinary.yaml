use: etcdctl
answers:
  etcdctl put /kha/restored yes: echo yes >/state/key && echo OK
  etcdctl del /kha/restored: rm /state/key && echo 1
calls: [etcdctl put *, etcdctl del *]
