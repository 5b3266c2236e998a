# Packages of apt.

# hold or unhold, the file of a source to fetch the lists of or -, then packages as name or name=version. A source of kha's that led to
# nothing goes again: one that apt refuses would keep the host's own apt from working.
packages() {
    install "$@" || retried "$?" "$@" || {
        set -- "$?" "$2"
        case $2 in
        */kha-*)
            [ ! -e "$2" ] || { rm -f -- "$2" && echo "$2 is removed again, so that the host's own apt goes on working" >&2; }
            ;;
        esac
        return "$1"
    }
}

# The exit status of install, then its arguments. These errors come from a power cut of which there is no note, as in the host's own updates.
retried() {
    [ -z "$cut" ] && grep -qsE 'cache file is corrupted|MergeList|not a Debian format|Clearsigned|be reinstalled|--fix-broken' "$W/apt" || return "$1"
    shift
    (cut=yes && install "$@") # in a subshell: after a failure, the caller must not take this installation for one that was cut off
}

# What is installed, wholly or in part, as apt takes it.
debs() { dpkg-query -W -f '${db:Status-Abbrev} ${binary:Package}=${Version}\n' 2>/dev/null | sed -n 's/^.[^nc]. *//p'; }

install() {
    hold=$1 source=$2
    shift 2
    command -v apt-get >/dev/null || {
        echo 'apt-get is not there: this host is not of the Debian family' >&2
        return 127
    }
    DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 SYSTEMD_OFFLINE=1
    export DEBIAN_FRONTEND NEEDRESTART_SUSPEND SYSTEMD_OFFLINE
    [ -z "$cut" ] || renewed || return
    [ "$source" = - ] ||
        aptget update -o Dir::Etc::sourcelist="$source" -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0 || return
    # Services stay down while packages are installed; the file disarms itself should this shell be killed.
    p=/usr/sbin/policy-rc.d
    if [ ! -s "$p" ] || grep -q 'Written by kha' "$p"; then
        # When it began tells this shell from a later process of its number: the 22nd field of stat, the 20th after the name.
        born=$(sed 's/.*) //' "/proc/$$/stat" | cut -d ' ' -f 20)
        printf '#!/bin/sh\n# Written by kha for one installation.\nis=$(sed "s/.*) //" /proc/%s/stat 2>/dev/null | cut -d " " -f 20)\n[ "$is" != %s ] || exit 101\nexit 0\n' \
            "$$" "$born" >"$p"
        chmod 755 "$p" && sync -d "$p"
    else
        p=
    fi
    for f in /var/lib/dpkg/updates/*; do
        [ ! -f "$f" ] || {
            x dpkg --configure -a --force-confdef --force-confold </dev/null
            break
        }
    done
    { [ -z "$cut" ] || repaired; } && fetched "$@"
    r=$?
    [ -z "$p" ] || rm -f -- "$p"
    unset SYSTEMD_OFFLINE
    [ ! -d /run/systemd/system ] || tool systemctl daemon-reload
    [ "$r" = 0 ] || return "$r"
    for f; do
        shift
        set -- "$@" "${f%%=*}"
    done
    patiently "locked by another process" x apt-mark -- "$hold" "$@"
}

# apt does not check a list or a package again that it has fetched. What apt-cdrom or apt-offline has brought cannot be fetched again, so a
# list goes only for a new one or if apt cannot read it, and a package only if dpkg cannot.
renewed() {
    lists=/var/lib/apt/lists
    rm -rf -- "$lists.kha" && mkdir -m 755 -- "$lists.kha" || return
    aptget update -o Dir::State::lists="$lists.kha" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= # a source of others may fail
    for f in "$lists.kha"/*_*; do
        [ ! -f "$f" ] || mv -f -- "$f" "$lists/" || return
    done
    rm -rf -- "$lists.kha" /var/cache/apt/pkgcache.bin /var/cache/apt/srcpkgcache.bin || return
    while f=$(apt-cache gencaches 2>&1 | sed -n "s|^E: .*\($lists/[^ ']*_[^ ']*\).*|\1|p" | sed 1q) && [ -f "$f" ]; do
        rm -f -- "$f" || return
    done
    for f in /var/cache/apt/archives/*.deb; do
        [ -f "$f" ] || continue
        { dpkg-deb --ctrl-tarfile "$f" && dpkg-deb --fsys-tarfile "$f"; } >/dev/null 2>&1
        [ "$?" != 2 ] || rm -f -- "$f" || return
    done
}

# Installs again what a power cut may have damaged. A package that was only unpacked may lack others, and then apt does nothing else.
repaired() {
    [ -z "$again" ] || ! aptget install --reinstall $again || return 0
    aptget install --fix-broken --no-remove && { [ -z "$again" ] || aptget install --reinstall $again; }
}

# packages. The lists may be old or missing. Where a source of others fails, as one that has moved, the rest is up to date all the same.
fetched() { aptget install "$@" || { aptget update; aptget install "$@"; }; }

# apt-get waits for the lock on dpkg's state by itself, and not for those on its lists and on what it fetches: a host that has just booted
# often holds them (apt-daily, cloud-init). apt-mark waits for none.
aptget() { patiently '/lists/lock|/archives/lock' aptget_once "$@"; }
aptget_once() {
    proxied apt-get -y -qq -o DPkg::Lock::Timeout="$patience" -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold \
        -o APT::Install-Recommends=false --allow-downgrades --allow-change-held-packages "$@"
}

# The pattern of errors about a lock, then a command. All waits end five minutes before the operation's limit, which leaves the time to
# install, or to fail with the name of the lock.
patiently() {
    locked=$1
    shift
    while :; do
        clock
        patience=$((end - now > 300 ? end - now - 300 : 0))
        "$@" </dev/null 2>"$W/apt"
        r=$?
        if [ "$r" != 0 ] && grep -qE "$locked" "$W/apt" && [ "$patience" != 0 ] && tool sleep 1; then
            continue
        fi
        cat "$W/apt" >&2
        return "$r"
    done
}
