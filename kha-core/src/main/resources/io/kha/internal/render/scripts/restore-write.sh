# plan: write a key into etcd and delete it, to prove that etcd takes writes
write() { etcdctl put /kha/restored yes && etcdctl del /kha/restored; }
within 60 'the restored etcd accepts no writes. Verify the cluster to find the cause. Once that is fixed, an ordinary apply finishes the restore' write
