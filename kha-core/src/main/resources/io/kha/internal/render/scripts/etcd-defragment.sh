# plan: defragment the database of etcd's member $1
# effect: defragment etcd
# kha defines etcdctl for that member. By itself, etcdctl would give up after five seconds.
etcdctl --command-timeout=20m defrag || fail "the member $1 was not defragmented"
