# Reads. Nothing here changes the host. M is never an argument of a program: every user of the host can see those.
NL='
'

# A question to one program: its answer, then its exit status and what it complained of, which are written with what comes next.
ask() {
    a=$1
    shift
    sec "$a"
    {
        c=$("$@" </dev/null 2>&1 >&3 3>&-)
        r=$?
    } 3>&1
    P="
$M $a-exit $r
${c:+$c
}"
}

# The program of a question that waits for somebody's answer. What only looks at files has no time of its own: the controller gives up
# after some minutes, and what looks into a file system whose server is gone stays on the host until that answers.
within() { exec timeout -k 2 60 "$@"; }

# Whether there is surely no file at a path: the system says so, and nothing else that keeps it from looking. What a link leads to may
# only be out of sight. Leaves in c what this shell said of it.
absent() {
    c=
    if [ -e "$1" ]; then
        [ ! -f "$1" ]
        return
    fi
    [ ! -h "$1" ] || return
    [ -n "$W" ] || work
    { command : <"$1"; } 2>"$W/m"
    read -r c <"$W/m"
    case ${c##*"$1"} in
    *[Nn]'o such file'* | *[Nn]'ot a directory'*) ;;
    *) return 1 ;;
    esac
}

# paths that nothing is seen at: tells those that are surely not there, and why others are not seen. Leaves the rest in found.
missing() {
    found= gone= unseen=
    for f; do
        if [ -e "$f" ] || [ -h "$f" ]; then
            found="$found$f$NL"
        elif absent "$f"; then
            gone="$gone$f
"
        else
            unseen="$unseen$c
"
        fi
    done
    P="$P${gone:+
$M gone
$gone}${unseen:+
$M unseen
$unseen}"
}

# paths. Whether one is there the shell tells: programs say it in words of their own. No name of a user or a group can hold a slash, but a
# space (those of a directory service do).
stats() {
    missing "$@"
    present=$found
    k=0 kept= # by their numbers: to set the arguments anew for each would take quadratic time
    for f; do
        k=$((k + 1))
        if [ -e "$f" ] || [ -h "$f" ]; then kept="$kept \"\${$k}\""; fi
    done
    eval "set -- $kept"
    [ "$#" = 0 ] || ask stat stat -c '%f/%u/%g/%U/%G/%s/%n' -- "$@"
}

# Tells which of the paths that stats found have been deleted since, as by a script of an interrupted run that is still at work.
vanished() {
    IFS=$NL
    set -f
    # shellcheck disable=SC2086 # split into lines on purpose
    set -- $present
    set +f
    unset IFS
    missing "$@"
}

# paths: digests of those that are regular files, targets of those that are links
digests() {
    k=0 kept=
    for f; do
        k=$((k + 1))
        if [ -h "$f" ]; then
            sec link "$f"
            readlink -n -- "$f"
        elif [ -f "$f" ]; then
            kept="$kept \"\${$k}\""
        fi
    done
    eval "set -- $kept"
    [ "$#" = 0 ] || ask sha sums "$@"
}

# files: their digests. Programs are large, and where the processor helps it openssl takes an eighth of the time of coreutils. What
# sha256sum says is kept until it ends: it writes a line at a time, each of which would go over the network by itself.
sums() {
    r=0
    recall "$@"
    for f; do
        shift
        case "$programs " in *" $f "*) ;; *) set -- "$@" "$f" ;; esac
    done
    t=$known$(
        [ -z "$others" ] || openssl dgst -sha256 -r $others 2>/dev/null || sha256sum -- $others || r=$?
        [ "$#" = 0 ] || sha256sum -- "$@" || r=$?
        exit "$r"
    ) || r=$?
    [ -z "$t" ] || printf '%s\n' "$t"
    return "$r"
}

# paths: sets programs to those that are programs with plain names, and stamped to their stamps. known has the digests of those that are
# as $S/digests remembers them, and others the names of the rest.
recall() {
    programs= stamped= known= others=
    for f; do
        case $f in
        *[!A-Za-z0-9/._+-]*) ;;
        */bin/* | */sbin/*) [ -h "$f" ] || [ ! -f "$f" ] || programs="$programs $f" ;;
        esac
    done
    [ -n "$programs" ] || return 0
    stamped="$NL$(stamps $programs)$NL"
    [ ! -f "$S/digests" ] || [ ! -r "$S/digests" ] || while read -r sum stamp; do
        case $stamped in *"$NL$stamp$NL"*) [ "${#sum}" != 64 ] || known="$known$sum  ${stamp##* }$NL" ;; esac
    done <"$S/digests"
    for f in $programs; do
        case $known in *" $f$NL"*) ;; *) others="$others $f" ;; esac
    done
}

# files below /proc/sys: their lines, each behind its file's name
settings() {
    missing "$@"
    for f; do
        shift
        [ ! -e "$f" ] || set -- "$@" "$f"
    done
    [ "$#" = 0 ] || ask settings grep -a -H '' -- "$@"
}

# paths: the certificates in them. If one file is unreadable or large, each is read by itself.
certificates() {
    for f; do
        shift
        if absent "$f"; then sec nocert "$f"; else set -- "$@" "$f"; fi
    done
    [ "$#" != 0 ] || return 0
    if blocks "$@" && [ "${#t}" -le 262144 ]; then
        printf '\n%s\n' "$t"
    else
        for f; do
            ! blocks "$f" || printf '\n%s\n' "$t" | head -c 262144
        done
    fi
}

# files: leaves a section for each in t. A block ends with its file, or with the next line of dashes: what follows may be a key.
blocks() {
    k=0
    for f; do
        shift
        k=$((k + 1))
        printf '%s\n' ----- "$M cert $f" "$M" >"$W/b$k" || return
        set -- "$@" "$W/b$k" "$f"
    done
    printf '%s\n' '/^-----BEGIN CERTIFICATE-----/,/^-----/p' '/^ *client-certificate-data: /p' \
        "/^$M cert /p" "s/^$M\$//p" >"$W/b" || return
    t=$(timeout 60 sed -n -f "$W/b" -- "$@" </dev/null 2>/dev/null)
}

# units: their state, then what configuration their processes were started with
units() {
    u=$(
        ask units within systemctl show -p LoadState,UnitFileState,ActiveState,MainPID,NeedDaemonReload -- "$@"
        printf '%s' "$P"
    )
    P="
$u
"
    set --
    while IFS= read -r l; do
        case $l in
        MainPID=0 | MainPID=*[!0-9]*) ;;
        MainPID=*) set -- "$@" "/proc/${l#MainPID=}/environ" ;;
        esac
    done <<EOF
$u
EOF
    # some programs write over their own environment (nginx does): their units leave it in a file as they start
    [ -d /run/kha/units ] && set -- "$@" /run/kha/units/*
    [ "$#" = 0 ] || {
        ask environ within grep -a -z -H '^KHA_CONFIG=' "$@"
    }
}

# names. With rpm one package may be there under the name of another, as curl-minimal is for curl.
installed() {
    [ ! -e "$S/installing" ] || ask installing sed 1q "$S/installing"
    if ! command -v apt-get >/dev/null && command -v rpm >/dev/null; then
        ask packages within rpm -q --whatprovides --qf '[%{PROVIDENAME} ii %{=VERSION}-%{=RELEASE}\n]' -- "$@"
    else
        ask packages within dpkg-query -W -f '${Package} ${db:Status-Abbrev} ${Version}\n' -- "$@"
    fi
}

# names
containers() {
    ask containers within docker container inspect \
        --format '{{json .Name}} {{.State.Running}} {{json .Config.Labels}} {{json .Path}} {{json .Args}} {{json .Config.Env}}' -- "$@"
}

# index, seconds, program and arguments: leaves exit status, output and error output in files
command_() {
    [ -d "$W" ] || return # the script has ended before this command's turn
    timeout -k 2 "$2" /bin/sh -c '
        w=$0
        shift 2
        {
            { (exec "$@") </dev/null 2>&3 3>&-; echo "$?" >"$w.r"; } | { head -c 262144 >"$w.o"; exec cat >/dev/null; } 3>&-
        } 3>&1 | tail -c 4096 >"$w.e"' "$W/c$1" "$@" </dev/null >/dev/null 2>&1
    [ -s "$W/c$1.r" ] || echo 137 >"$W/c$1.r"
}

# seconds, lines of "q INDEX PROGRAM ARGUMENT..": runs them in turn under one limit of time and size, which spares each eight processes.
together() {
    timeout -k 2 "$1" /bin/sh -c '
        { read -r M; read -r M k; } <"${0%/*}/y" || exit
        say() { printf "\n%s %s\n" "$M" "$*"; }
        q() {
            k=$1
            shift
            say "c$k.o"
            say "c$k.e" >&2
            (exec "$@")
            r=$?
            say "c$k.r"
            echo "$r"
        }
        {
            { eval "$1"; say whole; say whole >&2; } 2>&3 3>&- | head -c 262144 >"$0.o" 3>&-
        } 3>&1 | head -c 4096 >"$0.e"' "$W/q" "$2" </dev/null >/dev/null 2>&1
}

# Prints the answers of together. Fails if they have met a limit.
answered() {
    [ "$(tail -q -n 1 "$W/q.o" "$W/q.e" 2>/dev/null)" = "$M whole$NL$M whole" ] && cat "$W/q.o" "$W/q.e" &&
        echo # the limit may have cut off just the last line's end
}

# paths: what is in those that are regular files, in one go and each up to 1 MiB
contents() {
    printf '%s' "$P"
    P= k=0 kept=
    for f; do
        k=$((k + 1))
        case $f in
        "$W"/*) [ -f "$f" ] ;;
        *) [ ! -h "$f" ] && ! absent "$f" ;;
        esac && kept="$kept \"\$W/y\" \"\${$k}\"" || kept="$kept \"\$W/n\""
    done
    eval "set -- $kept"
    timeout 120 head -q -c 1048576 -- "$@" </dev/null 2>"$W/x"
    r=$?
    sec contents-exit "$r"
    [ ! -s "$W/x" ] || tail -c 65536 "$W/x"
}
