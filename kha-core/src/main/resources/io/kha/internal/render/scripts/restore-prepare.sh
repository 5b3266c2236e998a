# plan: make a member's data from the snapshot, in $1/restored
# Nothing that runs is touched.
data=$1 sent=$2 bytes=$3 tried=''
shift 3
umask 077
trap 'rm -f "$sent" "$data/restored.db"' EXIT
rm -rf "$data/restored"
room $((2 * bytes)) "$data"
gzip -d <"$sent" >"$data/restored.db"
# Some of Kubernetes' images of etcd 3.6 lack etcdutl.
for program in 'tool etcdutl' 'tool etcdctl' /usr/local/bin/etcdutl; do
  help=$($program snapshot restore --help 2>&1) || true
  [[ $help != *--initial-cluster* ]] || break
  tried+=$'\n'"${program#tool }: ${help##*$'\n'}"
done
[[ $help = *--initial-cluster* ]] ||
  fail "the host has no tool that restores a snapshot, and etcd 3.6 and later need etcdutl: put it beside etcd in the definition's directory, or into /usr/local/bin of each member$tried"
# With a revision that goes back, watches would miss changes (kubernetes#107457). The time makes each restore's revision higher than the last one's.
[[ $help = *--bump-revision* ]] || set -- "${@:1:$#-2}"
$program snapshot restore "$data/restored.db" "--data-dir=$data/restored" "$@"
sync -f "$data"
