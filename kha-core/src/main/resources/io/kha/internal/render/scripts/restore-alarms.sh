# plan: remove the alarms of the former members from the data in $1/restored
# etcdctl would come too late: under an alarm kubeadm cannot make the first master of a stacked etcd, and nothing else starts that etcd.
# The database is a bbolt file. "alarm" is its first bucket, and so small that its page lies inside its value. Pages have no checksums.
db=$1/restored/member/snap/db
# Each read is an assignment of its own, so that one that fails ends the script before it writes to a wrong place.
number() { od -An -t "u$2" -j "$1" -N "$2" "$db"; }
leave() { echo "$db $1; any alarm stays, and the write at the end of the restore will show it" && exit 0; }

format=$(number 16 8)
((format == 0x2ed0cdaed)) || leave 'is not in version 2 of the bbolt format' # the version, and the magic number
size=$(number 24 4)
first=$(number 64 8)
second=$(number $((size + 64)) 8)
page=$(number $((first > second ? 32 : size + 32)) 8) # the root of the later transaction
while true; do
  kind=$(number $((page * size + 8)) 2)
  ((kind == 1)) || break # a branch
  page=$(number $((page * size + 24)) 8)
done
offset=$(number $((page * size + 20)) 4)
length=$(number $((page * size + 24)) 4)
key=$((page * size + 16 + offset))
name=$(od -An -t x1 -j $key -N 5 "$db")
root=$(number $((key + 5)) 8)
[[ $length -eq 5 && $name = ' 61 6c 61 72 6d' && $root -eq 0 ]] || leave 'has no small bucket of alarms'
dd if=/dev/zero of="$db" bs=1 seek=$((key + 5 + 16 + 10)) count=2 conv=notrunc,fsync status=none # the number of its entries
