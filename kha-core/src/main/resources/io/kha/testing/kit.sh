# What TransportKit does on a host. Its arguments: the action, the kit's folder, the folder of kha's state.
# shellcheck shell=sh disable=SC2016
case $1 in
look) # without the transport's own lock, which may be what is broken
    if [ ! -e "$3" ]; then
        echo bare
    elif [ -e "$3/lease" ] && ! flock -n "$3/lease" true; then
        echo held
    fi
    ;;
serve) # prints a port of the loopback, where one client gets its first MiB back. The Debian family has perl, the RHEL family python.
    if perl -MSocket -e 1 2>/dev/null; then
        exec perl -MSocket -e '
socket(L, PF_INET, SOCK_STREAM, 0) && bind(L, pack_sockaddr_in(0, INADDR_LOOPBACK)) && listen(L, 1) or die $!;
if (fork) { print((unpack_sockaddr_in(getsockname L))[0]); exit }
close STDOUT; close STDERR; alarm 60;
accept C, L; close L; read C, $all, 1 << 20; print C $all; close C'
    fi
    exec "$(command -v python3 || echo /usr/libexec/platform-python)" -c '
import os, signal, socket
l = socket.socket(); l.bind(("127.0.0.1", 0)); l.listen(1)
if os.fork(): print(l.getsockname()[1]); raise SystemExit
os.close(1); os.close(2); signal.alarm(60)
c = l.accept()[0]; l.close(); c.sendall(c.makefile("rb").read(1 << 20))'
    ;;
linger)
    while [ -e "$2" ]; do sleep 0.2; done
    ;;
clean | clean-bare)
    rm -rf -- "$2" || exit
    # The lock's files go only if the kit has made them, and no run has left anything beside them.
    if [ "$1" = clean-bare ] && ! find "$3" -mindepth 1 | grep -qvE '/(runs|lease|lock|take|holder|epoch|served|digests)$'; then
        rm -r -- "$3"
    fi
    ;;
esac
