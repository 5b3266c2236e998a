# plan: stop unless $1 can use the member's data
# Fails unless a new etcd can use this member's data: the same minor version, or the next one after a least patch release (3.5.32 ..).
program=$1 oldest=$2
shift 2
version() { "$@" --version | sed -n 's/^etcd Version: //p'; }
before() { [ "$(printf '%s\n' "$1" "$2" | sort -V | head -n 1)" != "$2" ]; }

unit=/etc/systemd/system/kha-etcd.service down=no
if systemctl is-active --quiet kha-etcd; then # the program on the disk may be a later one already
  old=$(version "/proc/$(systemctl show --value -p MainPID kha-etcd)/exe")
elif [ -e $unit ]; then
  down=yes
  old=$(version "$(sed -n 's/^ExecStart=\([^ ]*\).*/\1/p' $unit)")
else
  old=$(version docker run --rm --network none --entrypoint etcd "$(docker inspect --format '{{.Image}}' kha-etcd)")
fi
new=$(version "$program")
! before "$new" "$oldest" || fail "etcd $new is too old for this Kubernetes: give etcd $oldest or later"
[ "${new%.*}" != "${old%.*}" ] || exit 0
IFS=. read -r major minor _ <<<"$old"
# The way back from an etcd that does not start. etcd itself refuses once all members have had the newer version.
[ "$down ${new%.*}" != "yes $major.$((minor - 1))" ] || exit 0
[ "${new%.*}" = "$major.$((minor + 1))" ] ||
  fail "etcd $new cannot use the data of etcd $old: give etcd $major.$minor or $major.$((minor + 1))"
for least; do
  [ "${least%.*}" != "${old%.*}" ] || ! before "$old" "$least" || fail "etcd $new cannot use the data of etcd $old: apply etcd $least first"
done
