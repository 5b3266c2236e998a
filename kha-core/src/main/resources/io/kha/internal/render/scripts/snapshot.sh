# plan: $1 a snapshot of etcd in $2
verb=$1 folder=$2
[ "$verb" = take ] || exec rm -rf "$folder"
data=$3 prefix=$4
shift 4
rm -rf /var/lib/kha/snapshot-* # of backups that were interrupted
size=$(stat -c %s "$data/member/snap/db")
room $((2 * size)) /var/lib/kha
umask 077
mkdir "$folder"
trap '[ -e "$folder/count" ] || rm -rf "$folder"' EXIT
save "$folder" "$prefix" tool "$@"
