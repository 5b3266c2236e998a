# Packages of dnf and yum.

# A file with repositories, or the folder of all of them, then packages as name or name-version. Only an upgrade restarts services, unless
# systemd seems to be away.
rpms() {
    source=$1
    shift
    dnf=$(command -v dnf || command -v yum) || {
        echo 'neither dnf nor yum is there: this host is not of the RHEL family' >&2
        return 127
    }
    SYSTEMD_OFFLINE=1
    export SYSTEMD_OFFLINE
    r=0
    [ -z "$cut" ] || rpmget clean all # what it has fetched was not flushed either
    [ "$r" != 0 ] || [ -z "$again" ] || rpmget reinstall $again
    if [ "$r" = 0 ]; then
        r=1
        # The file's own repositories first: hosts often have others that do not answer.
        [ ! -f "$source" ] || rpmget --disablerepo='*' --enablerepo="$(sed -n 's/^\[\(.*\)\]$/\1/p' "$source" | paste -s -d , -)" install "$@"
        [ "$r" = 0 ] || rpmget install "$@"
    fi
    unset SYSTEMD_OFFLINE
    [ ! -d /run/systemd/system ] || tool systemctl daemon-reload
    return "$r"
}

# What is installed, as dnf takes it. Keys are no packages.
nevras() { rpm -qa 2>/dev/null | grep -v '^gpg-pubkey-'; }

# Options, install and packages. Sets r. A repository that does not answer is left out, and what a repository excludes is installed all the
# same. dnf and yum wait for others of their kind by themselves.
rpmget() {
    case $dnf in
    */yum) set -- --disableexcludes=all "$@" ;;
    *) set -- --setopt=disable_excludes=all "$@" ;;
    esac
    rpmrun "$@"
    if [ "$r" != 0 ] && grep -q -e 'not correct for this package' -e 'Signature verification failed' "$W/dnf" && forgotten; then
        rpmrun "$@"
    fi
    [ "$r" = 0 ] || tail -c 3000 "$W/dnf" >&2
    holder=$(sed -n 's/^Waiting for process with pid \([0-9]*\) .*/\1/p' "$W/dnf" | tail -n 1)
    [ "$r" != 137 ] || [ -z "$holder" ] || [ ! -r "/proc/$holder/cmdline" ] ||
        echo "the packages are locked by process $holder: $(tr '\000' ' ' <"/proc/$holder/cmdline")" >&2
}

rpmrun() {
    proxied "$dnf" -y --setopt='*.skip_if_unavailable=1' --setopt=install_weak_deps=0 "$@" </dev/null >"$W/dnf" 2>&1
    r=$?
}

# Removes the keys of the source from rpm's own, so that they are read again: a key that had expired and lives longer now stays expired there.
forgotten() {
    # From release 10 on, dnf needs no gpg, so a host may have none.
    command -v gpg >/dev/null || proxied "$dnf" -y --setopt='*.skip_if_unavailable=1' --setopt=install_weak_deps=0 install gnupg2 </dev/null >/dev/null 2>&1
    for f in $(sed -n 's,^gpgkey=file://,,p' "$source"); do
        for k in $(gpg --show-keys --with-colons "$f" 2>/dev/null | sed -n 's/^pub:[^:]*:[^:]*:[^:]*:........\([^:]*\):.*/\1/p' | tr A-F a-f); do
            rpm -e --allmatches "gpg-pubkey-$k" && return
        done
    done
    return 1
}
