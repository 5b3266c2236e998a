# The start of every script that kha runs on a host. Plain POSIX sh: it runs in dash, bash and busybox.
# Set before: M, the mark that begins every line of kha's own on standard output; S, the folder where kha keeps its state.
umask 077
LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export LC_ALL PATH
export CONTAINERD_SUPPRESS_DEPRECATION_WARNINGS=1 # or each call of ctr asks for them, and prints them before its errors

# A line of kha's own: what follows it up to the next one belongs to it, whatever bytes it is made of. Before it goes P, what has been
# said and not written: each write goes over the network by itself.
P= W=
sec() {
    printf '%s\n%s %s\n' "$P" "$M" "$*"
    P=
}

# Ends the script with a reason.
fail() {
    sec fail "$1"
    exit 1
}

# Lets signals end the script. One may come as the EXIT trap begins, and an exit there skips the rest of that trap.
stoppable() { trap 'rm -rf -- "$W" $all; exit 143' HUP INT TERM PIPE; }

# Makes W, a private folder for this execution, in memory where there is such a place.
work() {
    W= all=
    trap 'rm -rf -- "$W" $all' EXIT # all: files that are not in place yet, plain words
    stoppable
    for b in /run /dev/shm /tmp /var/tmp; do
        W=$(mktemp -d "$b/kha.XXXXXXXXXX" 2>/dev/null) && break
    done
    [ -n "$W" ] || fail 'no folder to work in: none of /run, /dev/shm, /tmp and /var/tmp can be written'
    printf '\n%s y\n' "$M" >"$W/y"
    printf '\n%s n\n' "$M" >"$W/n"
}

# Has `sync -d` flush files and `sync -f` folders, in this shell and, by the text in Y, in those it starts. GNU's sync flushes just what it
# is given, without either; any other flushes all that the host has then, and with -f the whole file system.
syncing() {
    case $(sync --version 2>/dev/null) in
    *GNU*) Y='sync() { shift; command sync "$@"; }' ;;
    *) Y=: ;;
    esac
    eval "$Y"
}

# files: a line for each, which differs after any change of it. Nobody can set the ctime, with which it begins.
stamps() { TZ=UTC0 stat -c '%Z %z %y %i %s %n' -- "$@" 2>/dev/null; }

# Puts text in place of a file: written beside it, flushed, renamed, and the folder flushed.
replace() {
    printf '%s\n' "$2" >"$1.new" && sync -d "$1.new" && mv -f -- "$1.new" "$1" && sync -f "${1%/*}"
}
