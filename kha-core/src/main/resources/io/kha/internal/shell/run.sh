# A detached run of kha: leaves output and result beside itself.
umask 077
LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=${HOME:-/root}
export LC_ALL PATH HOME
export CONTAINERD_SUPPRESS_DEPRECATION_WARNINGS=1 # or each call of ctr asks for them, and prints them before its errors
[ ! -f /etc/kha/docker/config.json ] || export DOCKER_CONFIG=/etc/kha/docker
d=${0%/*}
# The input is gone after the first start, and bash succeeds on an empty script.
if [ -e "$d/started" ]; then
    [ -e "$d/result" ] || echo 'the unit was restarted, which interrupted its command: apply again' >>"$d/output"
    exit 0
fi
: >"$d/started" || exit
if [ -e "$d/input" ]; then
    exec <"$d/input"
    rm -f -- "$d/input"
else
    exec </dev/null
fi
# What kubeadm writes takes effect within seconds, and Linux keeps it in memory for thirty. A power cut must not take the manifest from a member
# of etcd that has got its vote meanwhile: the API, which kubeadm needs to write it again, may wait for that member.
: >"$d/since"
while : >"$d/next" && sleep 0.3; do
    find /etc/kubernetes/ /var/lib/kubelet/ -maxdepth 3 '(' -name tmp -o -name pods -o -name plugins ')' -prune -o \
        '(' -type f -o -type d ')' -cnewer "$d/since" -exec sync -- {} +
    mv -f -- "$d/next" "$d/since" && kill -0 "$$" || exit
done </dev/null >/dev/null 2>&1 &
(exec "$@") >"$d/output" 2>&1
r=$?
{ kill "$!" && wait "$!"; } 2>/dev/null
rm -f -- "$d/since" "$d/next"
# Programs do not flush what they write: a result that is known must not outlive it when power is lost. Each of these may be a file system
# of its own. Not all there are: that of a server which is gone would be waited for.
set -- "$d"
for f in /etc /etc/kubernetes /var/lib/kubelet /var/lib/etcd; do
    [ ! -d "$f" ] || set -- "$@" "$f"
done
sync -f -- "$@" 2>>"$d/output" || [ "$r" != 0 ] || r=74 # EX_IOERR of sysexits.h
printf '%s\n' "$r" >"$d/result.new" && sync -d "$d/output" "$d/result.new" && mv -f -- "$d/result.new" "$d/result" && sync -f "$d"
exit 0
