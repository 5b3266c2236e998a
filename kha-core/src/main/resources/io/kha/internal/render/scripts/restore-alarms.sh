# plan: remove the alarms of the former members from the data in $1/restored
# etcdctl would come too late: under an alarm kubeadm cannot make the first master of a stacked etcd, and nothing else starts that etcd.
# The database is a bbolt file. "alarm" is its first bucket, and so small that its page lies inside its value. Pages have no checksums.
db=$1/restored/member/snap/db
number() { echo $(($(od -An -t "u$2" -j "$1" -N "$2" "$db"))); }

size=$(number 24 4)
meta=0
[ "$(number 64 8)" -gt "$(number $((size + 64)) 8)" ] || meta=$size # the later transaction
page=$(($(number $((meta + 32)) 8) * size))
while [ "$(number $((page + 8)) 2)" = 1 ]; do # a branch
  page=$(($(number $((page + 24)) 8) * size))
done
key=$((page + 16 + $(number $((page + 20)) 4)))
[[ $(number $((page + 24)) 4) = 5 && $(od -An -t x1 -j $key -N 5 "$db") = ' 61 6c 61 72 6d' && $(number $((key + 5)) 8) = 0 ]] || {
  echo "$db has no small bucket of alarms; any alarm stays, and the write at the end of the restore will show it"
  exit 0
}
dd if=/dev/zero of="$db" bs=1 seek=$((key + 5 + 16 + 10)) count=2 conv=notrunc,fsync 2>/dev/null # the number of its entries
