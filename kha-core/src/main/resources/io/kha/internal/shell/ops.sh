# Operations. Set before: E, the epoch this writer was given. Standard input carries what the operations need, in their order.
halt= announced=
outage='' # `next` before an operation stops a service that a later one starts, then `begun`
syncing

# Sets now: seconds since boot, which no change of the clock moves.
clock() {
    IFS=' ' read -r now rest </proc/uptime
    now=${now%%.*}
}

# Runs a program with the time that the operation has left: then it ends with all that it started, whatever they make of TERM. It does not
# get the lock nor kha's own output: what it leaves running must hold neither. Not every timeout can kill a group, nor busybox's make one:
# a shell in a session of its own does it.
x() {
    clock
    [ "$now" -lt "$end" ] || return 137
    # The definition's logins, for docker and for kubeadm's calls of it.
    [ ! -f /etc/kha/docker/config.json ] || export DOCKER_CONFIG=/etc/kha/docker
    setsid timeout "$((end - now))" /bin/sh -c 'trap "kill -s KILL 0" TERM; exec 3<&0; "$@" <&3 3<&- & wait "$!"' sh "$@" 5>&- 9>&-
    timed "$?"
}

# The same with the definition's proxy, if it has one.
proxied() (
    if [ -r /etc/kha/proxy.env ]; then
        set -a
        . /etc/kha/proxy.env
        . /etc/kha/no-proxy.env
        set +a
    fi
    x "$@"
)

# Runs a program that TERM ends, as it does all that only handle files or ask another.
tool() {
    clock
    [ "$now" -lt "$end" ] || return 137
    timeout -k 2 "$((end - now))" "$@" 5>&- 9>&-
    timed "$?"
}

# The exit status of a program that timeout ran: 137 when its time was over.
timed() {
    [ "$1" != 124 ] || {
        clock
        [ "$now" -lt "$end" ] || return 137
    }
    return "$1"
}

# Hands on so many bytes of what kha sends.
take() {
    if [ "$1" -gt 1048576 ]; then
        tool dd bs=1048576 count="$(($1 / 1048576))" iflag=fullblock status=none || return
        set -- "$(($1 % 1048576))"
    fi
    [ "$1" -eq 0 ] || tool dd bs="$1" count=1 iflag=fullblock status=none
}

# size, file. dd also succeeds when the connection ends early, and so may the first half of a script.
received() {
    take "$1" >"$2" && got=$(wc -c <"$2") || return
    [ "$got" -eq "$1" ] || {
        rm -f -- "$2"
        echo "only $got of $1 bytes of the command's input arrived, so it was not started" >&2
        return 1
    }
}

# A stopped service must come back even if kha has gone. Only a failure or another writer ends the script before that.
persist() { [ -z "$outage" ] || trap : HUP INT TERM PIPE; }

# One operation: index, seconds, what to do. Nothing is done after one that failed.
op() {
    [ -z "$halt" ] || return 0
    i=$1 t=$2
    shift 2
    [ "$i" = "$announced" ] || sec b "$i"
    persist
    case $1 in
    put | files | folder | remove | setting) # these say little and leave nothing running
        g=0 r=1
        fenced "$@" >"$W/o" 2>"$W/e"
        exec 9>&-
        while [ "$g" -gt 0 ]; do # files of a group that are in place, up to the one that ends it
            sec o 0
            sec e
            sec d "$i"
            i=$((i + 1)) g=$((g - 1))
            sec b "$i"
        done
        ;;
    *)
        : >"$W/r"
        {
            { { persist; fenced "$@"; echo "$r" >"$W/r"; } 2>&3 3>&- | timeout "$((t + 40))" tail -c 4096 >"$W/o" 3>&- 5>&-; } 3>&1 |
                timeout "$((t + 40))" tail -c 4096 >"$W/e" 5>&-
        } 5>&1
        r=1
        [ ! -s "$W/r" ] || read -r r <"$W/r"
        ;;
    esac
    [ "$r" = 0 ] || halt=yes
    outage=${outage:+begun}
    sec o "$r"
    [ ! -s "$W/o" ] || cat "$W/o"
    sec e
    [ ! -s "$W/e" ] || cat "$W/e"
    sec d "$i"
}

# Does it when the epoch is still the writer's, holding the lock that every take-over needs. Sets r: to 256, which no program ends with, when
# another writer has taken over.
fenced() {
    clock
    end=$((now + t))
    if ! command exec 9>>"$S/lock"; then
        r=1
    elif ! flock -w 30 9; then
        echo "$S/lock is held by an operation of another writer" >&2
        r=256
    else
        epoch='' given=''
        [ ! -e "$S/epoch" ] || read -r epoch <"$S/epoch"
        [ "$outage" = begun ] || [ ! -s "$S/lease" ] || read -r given <"$S/lease"
        if [ "$epoch $given" = "$E $E" ]; then # with docker exec, say, a script does not notice that its reader is gone
            echo 'this writer has given its lock back' >&2
            r=256
        elif [ "$epoch" = "$E" ]; then
            clock
            end=$((now + t))
            "$@"
            r=$?
            case $1$r in put75 | files75) r=256 ;; esac # which looked at the epoch once more
        else
            read -r holder <"$S/holder"
            echo "another writer has taken over: $holder (epoch $epoch, this writer's is $E)" >&2
            r=256
        fi
    fi
}

# How files and folders get the types that SELinux's policy has for their places; a renamed file would keep that of its folder. Z: for mkdir,
# empty where SELinux is off, and in a container of a host with SELinux, which only sees the state. A file system without labels keeps what
# it has.
typed='
    Z=
    [ ! -w /sys/fs/selinux/enforce ] || Z=-Z
    label() {
        e=$(chcon "$@" 2>&1) || ! printf "%s\n" "$e" | grep -v "Operation not supported" >&2
    }
'
eval "$typed"

# path mode owner size sha256. One shell does all of it within the time: a program more for each of its parts would cost more than they do.
put() {
    d=${1%/*}
    d=${d:-/}
    f=$d/.kha-tmp.$$
    tool /bin/sh -c "$Y$typed"'
        if [ -d "$1" ] && [ ! -h "$1" ]; then
            echo "$1 is a folder, not a file" >&2
            exit 1
        fi
        [ -d "$6" ] || (umask 022 && exec mkdir $Z -p -- "$6") || exit
        for f in "$6"/.kha-tmp.*; do
            [ ! -f "$f" ] || rm -f -- "$f"
        done
        set -C
        exec 8>"$7"
        chown -- "$3" "$7" && chmod -- "$2" "$7" || exit
        [ -z "$Z" ] || {
            type=$(matchpathcon -n -m file -- "$1") || exit
            [ "$type" = "<<none>>" ] || label -- "$type" "$7" || exit
        }
        [ "$4" -lt 1048576 ] || dd bs=1048576 count="$(($4 / 1048576))" iflag=fullblock status=none >&8 || exit
        rest=$(($4 % 1048576))
        if [ "$rest" = 0 ]; then
            sync -d "$7"
        else # into the file by its name: not every dd flushes what it was started with
            dd of="$7" bs="$rest" count=1 iflag=fullblock oflag=append conv=notrunc,fsync status=none
        fi || exit
        exec 8>&-
        h=
        [ "$4" -lt 1048576 ] || ! command -v openssl >/dev/null || h=$(openssl dgst -sha256 -r <"$7" 2>/dev/null)
        [ -n "$h" ] || h=$(sha256sum <"$7") || exit
        [ "${h%% *}" = "$5" ] || {
            echo "what arrived for $1 is not what was sent: its sha256 is ${h%% *}, not $5" >&2
            exit 1
        }
        read -r now <"$8" && [ "$now" = "$9" ] || {
            echo "another writer has taken over meanwhile" >&2
            exit 75
        }
        mv -f -T -- "$7" "$1" && sync -f "$6"
    ' put "$@" "$d" "$f" "$S/epoch" "$E" || { # not by `if`: after that $? is 0
        r=$?
        rm -f -- "$f"
        return "$r"
    }
    case $1 in
    *[!A-Za-z0-9/._+-]*) ;;
    */bin/* | */sbin/*) arrived "$5" "$1" $(stamps "$1") 2>/dev/null || : ;; # without the note, reads are only slower
    esac
}

# sha256, path and stamp of a program that has just been checked: notes it, so that the next read need not digest it again. A write since
# its renaming would have made the mtime equal to the ctime, and a later one changes the mtime.
arrived() {
    sum=$1 f=$2
    shift 2
    [ "$2 $3" != "$5 $6" ] && { grep -s -a -v -e " $f\$" "$S/digests"; echo "$sum $*"; } >"$S/digests.new" && mv -f -- "$S/digests.new" "$S/digests"
}

# Paths, modes, owners and sha256 of small files, each a list of plain words (SmallFiles), then their texts. Files that follow one another
# cost hardly more programs than one does: all are made beside their places, and stay empty until mode and owner are right; then they are
# written and flushed, and each gets its name, in their order. Sets g: how many are in place, but for the one that the group ends with.
files() {
    case $(command -v printf) in
    printf) ;;
    *)
        echo '/bin/sh has no printf of its own, so that all would see what is written: let it be dash, bash or busybox' >&2
        return 1
        ;;
    esac
    paths=$1 modes=$2 owners=$3 sums=$4
    shift 4
    c=$# n=0 r=0 seen= all= written= m="$modes "
    for f in $paths; do
        ready "$f" || {
            r=$?
            break
        }
        f=${f%/*}/.kha-tmp.${W##*.}.$n
        case $m in 0644\ *) umask 022 ;; esac # all may read it; any other opens up when it has its owner
        set -C
        printf '' >"$f" || r=$?
        set +C
        umask 077
        [ "$r" = 0 ] || break
        m=${m#* } all="$all $f" n=$((n + 1))
    done
    : >"$W/g"
    [ "$n" = 0 ] || tool /bin/sh -c "$typed$owned" owned "$W/g" "$modes" "$owners" "$paths" $all || {
        r=$?
        read -r n <"$W/g" || n=0
    }
    for f in $all; do
        [ "${f##*.}" -lt "$n" ] || break
        printf %s "$1" >"$f" 2>/dev/null || printf %s "$1" | tool dd of="$f" conv=notrunc status=none || { # dd says why it cannot
            r=$?
            break
        }
        written="$written $f"
        shift
    done
    : >"$W/g"
    [ -z "$written" ] || tool /bin/sh -c "$Y$named" named "$W/g" "$S/epoch" "$E" "$sums" "$paths" $written || r=$?
    if [ "$r" = 0 ]; then
        g=$((c - 1))
    else
        read -r g <"$W/g" || g=0
        rm -f -- $all
    fi
    all=
    return "$r"
}

# A path that a file is to have: makes its folder when that is missing, and removes what a crash has left beside it.
ready() {
    if [ -d "$1" ] && [ ! -h "$1" ]; then
        echo "$1 is a folder, not a file" >&2
        return 1
    fi
    d=${1%/*}/
    case "$seen " in *" $d "*) return ;; esac
    seen="$seen $d"
    [ -d "$d" ] || (umask 022 && tool mkdir $Z -p -- "$d") || return
    for l in "$d".kha-tmp.*; do
        case $l in "$d.kha-tmp.${W##*.}."*) continue ;; esac # the folder has been there under another name
        [ ! -f "$l" ] || rm -f -- "$l"
    done
}

# Gives files their types, and their owners and modes where those are others: where to tell which is the first that cannot have them, then
# the lists.
owned='
    g=$1 modes=$2 owners=$3 paths=$4
    shift 4
    first=$# r=0 o= m= types=
    [ -z "$Z" ] || {
        matchpathcon -n -m file -- $paths >"$g.of" || exit
        exec 3<"$g.of"
        for f; do
            read -r type <&3
            [ "$type" = "<<none>>" ] || types="$types $type $f"
        done
    }
    stat -c "%a %U:%G" -- "$@" >"$g.is" || exit
    while read -r mode owner; do
        [ "$owner" = "${owners%% *}" ] || o="$o ${owners%% *} $1"
        [ "0$mode" = "${modes%% *}" ] || m="$m ${modes%% *} $1"
        owners=${owners#* } modes=${modes#* }
        shift
    done <"$g.is"
    each() { # program, then pairs: what it is to be, the file
        p=$1
        shift
        while [ "$#" -gt 0 ]; do
            w=$1 l= o=
            while [ "$#" -gt 0 ]; do
                if [ "$1" = "$w" ]; then l="$l $2"; else o="$o $1 $2"; fi
                shift 2
            done
            "$p" -- "$w" $l 2>/dev/null || for l in $l; do
                "$p" -- "$w" "$l" || {
                    r=$?
                    [ "$first" -le "${l##*.}" ] || first=${l##*.}
                    break
                }
            done
            set -- $o
        done
    }
    each chown $o
    each chmod $m
    each label $types
    echo "$first" >"$g"
    exit "$r"
'

# Gives files their names: where to count those that have one that is flushed, the epoch, that of this writer, the lists, the files. The
# journals of these file systems keep the order of renames when power is lost; on others, and from one to another, each name is flushed
# before the next.
named='
    g=$1 epoch=$2 mine=$3 sums=$4 paths=$5
    shift 5
    r=0 k=0 whole= last=- folders= p=$paths
    sha256sum -- "$@" >"$g.is"
    exec 3<"$g.is"
    for f; do
        read -r sum name <&3
        [ "$sum $name" = "${sums%% *} $f" ] || {
            echo "what arrived for ${p%% *} is not what was sent: its sha256 is ${sum:-unknown}, not ${sums%% *}" >&2
            r=1
            break
        }
        whole="$whole $f" sums=${sums#* } p=${p#* }
    done
    [ -n "$whole" ] || exit "$r"
    sync -d $whole || exit
    stat -f -c "%i %T" -- $whole >"$g.on" 2>/dev/null || : >"$g.on"
    exec 3<"$g.on"
    for f in $whole; do
        read -r on type <&3
        case $type in ext2/ext3 | xfs | tmpfs) ;; *) last=- ;; esac
        if [ -n "$folders" ] && [ "$on" != "$last" ]; then
            sync -f $folders || exit
            echo "$k" >"$g"
            folders=
        fi
        read -r now <"$epoch" && [ "$now" = "$mine" ] || {
            echo "another writer has taken over meanwhile" >&2
            r=75
            break
        }
        mv -f -T -- "$f" "${paths%% *}" || {
            r=$?
            break
        }
        k=$((k + 1)) last=$on d=${paths%% *}
        d=${d%/*}/ paths=${paths#* }
        case "$folders " in *" $d "*) ;; *) folders="$folders $d" ;; esac
    done
    if [ -n "$folders" ]; then
        sync -f $folders || exit
        echo "$k" >"$g"
    fi
    exit "$r"
'

# path mode owner
folder() {
    tool /bin/sh -c "$Y$typed"'
        umask 022 && { [ -d "$1" ] || mkdir $Z -p -- "$1"; } && chown -- "$3" "$1" && chmod -- "$2" "$1" && sync -f "$1"
    ' folder "$@"
}

# path
remove() {
    if [ -d "$1" ] && [ ! -h "$1" ]; then
        echo "$1 is a folder: kha removes files only" >&2
        return 1
    fi
    [ -e "$1" ] || [ -h "$1" ] || return 0
    tool /bin/sh -c "$Y"'
        rm -f -- "$1" && sync -f "$2"
    ' remove "$1" "${1%/*}/"
}

# unit, then what starts it without waiting. Until it has begun the unit reads as what it was: this much is waited for.
begin() {
    u=$1
    shift
    was=$(tool systemctl show --value -p InvocationID -- "$u" </dev/null) && tool "$@" </dev/null || return
    until
        job=$(tool systemctl show --value -p Job -- "$u" </dev/null) &&
            is=$(tool systemctl show --value -p InvocationID -- "$u" </dev/null)
        r=$?
        [ "$r" != 0 ] || [ -z "${job#0}" ] || [ "$is" != "$was" ]
    do
        tool sleep 0.1
    done
    [ "$r" != 137 ] || echo "$u: its job has not begun" >&2
    return "$r"
}

# unit, then what starts or stops it. When that fails, what the unit said last comes after what systemctl says.
job() {
    u=$1
    shift
    tool "$@" </dev/null && return
    set -- "$?"
    echo "the last lines of $u:" >&2
    timeout 10 journalctl -q --no-pager -o cat -n 8 -u "$u" </dev/null >&2 5>&- 9>&- # its own time may be over
    return "$1"
}

# unit. One may be masked for good, until the next boot, or both.
unmask() { tool systemctl unmask -- "$1" && tool systemctl --runtime unmask -- "$1"; }

# file under /proc/sys, value
setting() {
    [ -e "/proc/sys/$1" ] || {
        echo "the kernel has no setting /proc/sys/$1" >&2
        return 1
    }
    printf '%s\n' "$2" >"/proc/sys/$1"
}

# size, program and arguments that read an archive
load() {
    n=$1
    shift
    take "$n" | {
        x "$@"
        r=$?
        echo "$r" >"$W/c"
        [ "$r" != 0 ] || cat >/dev/null # some leave the padding at the end unread
    }
    read -r r <"$W/c"
    return "$r"
}

# name, image, then arguments of docker run
container() {
    n=$1 image=$2
    shift 2
    if x docker container inspect --format . "$n" >/dev/null 2>&1; then
        # One that runs goes only when what comes in its place is there.
        x docker image inspect --format . "$image" >/dev/null 2>&1 || x docker pull "$image" </dev/null || return
        x docker rm -f "$n" </dev/null || return
    fi
    x docker run --detach --name "$n" "$@" </dev/null
}

# size of the input or -, program and arguments
run() {
    n=$1
    shift
    if [ "$n" = - ]; then
        x "$@" </dev/null
        return
    fi
    received "$n" "$W/i" || return
    x "$@" <"$W/i"
    r=$?
    rm -f -- "$W/i"
    return "$r"
}

# seconds between two askings, program and arguments
poll() {
    every=$1
    shift
    flock -u 9
    last=$end r=137 answer=$W/a next=$W/b
    : >"$answer"
    clock
    while [ "$now" -lt "$last" ]; do
        end=$((now + 30))
        [ "$end" -le "$last" ] || end=$last
        {
            x "$@" </dev/null 2>&1
            echo "$?" >"$W/c"
        } | tail -c 3500 >"$next"
        read -r got <"$W/c"
        [ "$got" != 0 ] || return 0
        clock
        # One that was cut short by the end of all says less than the one before.
        if [ "$got" != 137 ] || [ "$now" -lt "$last" ] || [ ! -s "$answer" ]; then
            r=$got spare=$answer answer=$next next=$spare
        fi
        sec t >&5
        sleep "$every"
        clock
    done
    echo "the last answer, with exit status $r:" >&2
    cat "$answer" >&2
    return 137
}

# id, digest of command and input, size of the input or -, text of the script that runs it, join when it was seen under way
detach() {
    d=$S/runs/$1 u=kha-$1.service
    s=$(tool systemctl show -p ActiveState -- "$u" </dev/null) || return
    was=
    [ ! -e "$d/intent" ] || read -r was <"$d/intent"
    if [ "$5" = join ] && [ "$was" = "$2" ] && [ -e "$d/result" ]; then
        s=ActiveState=active # it was, when it was looked at
    fi
    case $s in
    *=active | *=activating | *=deactivating | *=reloading)
        [ "$3" = - ] || take "$3" >/dev/null || return
        [ "$was" = "$2" ] || {
            echo "another command runs as $u: wait for its end, or stop it with systemctl kill --kill-who=main $u" >&2
            return 1
        }
        ;;
    *)
        mkdir -p -- "$d" && rm -f -- "$d/intent" "$d/result" "$d/output" "$d/input" "$d/started" && sync -f "$d" || return
        [ "$3" = - ] || received "$3" "$d/input" || return
        printf '%s\n' "$4" >"$d/run" && : >"$d/output" && sync -d "$d/run" && replace "$d/intent" "$2" || return
        tool systemctl reset-failed "$u" </dev/null >/dev/null 2>&1
        set -- --quiet --unit="$u" --description="kha run ${u%.service}" /bin/sh "$d/run"
        # needrestart skips a unit that refuses to be stopped. An old systemd does not take this property.
        tool systemd-run --property=RefuseManualStop=yes "$@" </dev/null 2>/dev/null || tool systemd-run "$@" </dev/null || {
            r=$?
            # Not answered in time it may begin yet: only what systemd does not know was refused.
            s=$(tool systemctl show -p LoadState -- "$u" </dev/null)
            [ "$s" != LoadState=not-found ] || rm -f -- "$d/input" "$d/intent"
            return "$r"
        }
        ;;
    esac
    flock -u 9
    joined "$d" "$u"
}

# Holds an operation back while a detached command of an earlier run goes on: its index, then the command's id, digest and seconds.
behind() {
    d=$S/runs/$2
    [ -z "$halt" ] && [ -e "$d/intent" ] && read -r was <"$d/intent" && [ "$was" = "$3" ] || return 0
    clock
    end=$((now + $4))
    while [ ! -e "$d/result" ] && [ "$(tool systemctl show -p ActiveState -- "kha-$2.service" </dev/null)" = ActiveState=active ]; do
        [ "$1" = "$announced" ] || sec b "$1"
        announced=$1
        sec t
        sleep 1
    done
}

# Waits for the result of a detached run: its folder, its unit
joined() {
    n=0
    while [ ! -e "$1/result" ]; do
        clock
        if [ "$now" -ge "$end" ]; then
            timeout 20 systemctl kill -s KILL "$2" </dev/null 5>&- 9>&-
            sleep 1
            [ -e "$1/result" ] || replace "$1/result" 137
            break
        fi
        n=$((n + 1))
        if [ "$n" = 10 ] || [ "$((n % 50))" = 20 ]; then # after 2 s, after 4 s, and then every 10 s
            sec t >&5
            s=$(tool systemctl show -p ActiveState -- "$2" </dev/null)
            case $s in
            *=inactive | *=failed)
                [ -e "$1/result" ] || {
                    echo "$2 ended without a result" >&2
                    tail -c 3500 "$1/output" >&2
                    return 1
                }
                ;;
            esac
        fi
        sleep 0.2
    done
    read -r r <"$1/result"
    tail -c 4096 "$1/output"
    [ "$r" = 0 ] || tail -c 4096 "$1/output" >&2
    return "$r"
}
