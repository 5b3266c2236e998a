# plan: check that the host can keep its etcd data and restore the snapshot
# $3 is "room" for that alone, "tool" to ask for a program as restore-prepare does, or "image" to start etcd's image too.
data=$1 bytes=$2 extent=$3 kept=0 tried=''
[ ! -d "$data/member" ] || kept=$(du -sb "$data/member" | cut -f1)
# The member moves to kha's folder, where the snapshot arrives too. That is unpacked and restored in etcd's, which may be on the same disk.
room $((kept + bytes)) /var/lib/kha
[ "$bytes" = 0 ] || room $((3 * bytes)) "$data"
[ "$extent" != room ] || exit 0
[ "$extent" != image ] || said=$(tool etcd --version 2>&1) || fail "the image of the backup's etcd cannot be pulled or started: $said"
for program in 'tool etcdutl' 'tool etcdctl' /usr/local/bin/etcdutl; do
  help=$($program snapshot restore --help 2>&1) || true
  [[ $help != *--initial-cluster* ]] || exit 0
  tried+=$'\n'"${program#tool }: ${help##*$'\n'}"
done
fail "the host has no tool that restores a snapshot: put etcdutl into /usr/local/bin of each member$tried"
