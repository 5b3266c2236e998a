# plan: write a key into etcd and delete it, to prove that etcd takes writes
write() { etcdctl put /kha/restored yes && etcdctl del /kha/restored; }
within 60 'the restored etcd takes no write; kha.verify(cluster) tells why, and an ordinary plan then finishes the restore' write
