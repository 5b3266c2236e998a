# plan: $1 a snapshot of etcd in $2
verb=$1 folder=$2 data=$3
shift 3
[ "$verb" = take ] || exec rm -rf "$folder"
rm -rf /var/lib/kha/snapshot-* # of backups that were interrupted
room $((2 * $(stat -c %s "$data/member/snap/db"))) /var/lib/kha
umask 077
mkdir "$folder"
trap '[ -e "$folder/count" ] || rm -rf "$folder"' EXIT
tool "$@" snapshot save "$folder/db"
gzip -1 <"$folder/db" | split -d -a 6 -b 1000000 - "$folder/"
rm "$folder/db"
pieces=("$folder"/*)
echo ${#pieces[@]} >"$folder/count"
