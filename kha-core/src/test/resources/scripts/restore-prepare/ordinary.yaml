# etcd 3.6. An interrupted run has left half a member.
use: disk
arguments: [/var/lib/etcd, /var/lib/kha/restore.db.gz, 104857600, --name=m1, --initial-cluster-token=kha-13c0, --bump-revision=1000, --mark-compacted]
defining: {tool: [docker, run, --rm, etcd]}
functions: cp /tmp/backup /var/lib/kha/restore.db.gz # the plan sends it before each run
short: {tool: docker run --rm etcd}
files:
  /var/lib/etcd/member/snap/db: own
  /var/lib/etcd/before-restore/snap/db: earlier
  /var/lib/etcd/restored/member/snap/db: half
setup: printf backup | gzip >/tmp/backup
helpers: |
  options() { echo 'Flags:' && printf '      %s\n' --data-dir --name "$@"; }
  restore() {
    local into=${4#--data-dir=}
    [ ! -e "$into" ] || { echo "Error: data-dir \"$into\" not empty or could not be read" >&2 && exit 1; }
    mkdir -p "$into/member/snap"
    echo "$(<"$3") ${*:5}" >"$into/member/snap/db"
  }
answers:
  tool etcdutl snapshot restore --help: options --initial-cluster --bump-revision --mark-compacted
  tool etcdctl snapshot restore --help: echo 'snapshot - Manages etcd node snapshots'
  tool etcdutl snapshot restore *: restore "${@:5}"
  sync *:
calls:
  - df -Pk /var/lib/etcd
  - tool etcdutl snapshot restore --help
  - tool etcdutl snapshot restore /var/lib/etcd/restored.db --data-dir=/var/lib/etcd/restored *
  - sync -f /var/lib/etcd
after:
  /var/lib/etcd/restored/: {mode: '700'}
  /var/lib/etcd/restored/member/snap/db: {text: backup --name=m1 --initial-cluster-token=kha-13c0 --bump-revision=1000 --mark-compacted, mode: '600'}
