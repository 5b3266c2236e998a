# Programs and images that several hosts need. kha says for each where it comes from, and whether this host keeps a copy for others.
# Copies are served by a second sshd, which lives as long as the lease. Set before: HP, its port; HA, this host's address.
# shellcheck shell=sh disable=SC2034,SC2154 # it shares variables with base.sh and ops.sh
# shellcheck disable=SC2015,SC2016,SC2046,SC2086 # numbers and addresses are split; the watcher's text is for another shell

# Size, sha256, then an operation that reads this file. Each line of kha is one way to get it: how, whether to keep it, the address and
# host key of a peer and the key to log in there, and the addresses that may fetch it from here.
handed() {
    [ -z "$halt" ] || return 0
    size=$1 sum=$2 copies=$S/copies.$E copy=$S/copies.$E.new
    shift 2
    announced=$1
    sec b "$1"
    sec h "$(room)"
    while :; do
        read -r how keep peer hostkey login peers || fail 'kha has not said where a file comes from'
        if [ "$how$keep" = sendno ]; then
            op "$@"
            return
        fi
        clock
        end=$((now + $2)) all=$copy taken=0
        [ "$how" = fetch ] || how=send taken=1
        ! { "$how" && unchanged; } 2>"$W/why" || break
        rm -f -- "$copy"
        if [ "$taken" != 0 ]; then # the rest of the file is still in the input, and must not be read as a line of kha
            op "$1" "$2" untaken
            return
        fi
        sec h failed "$(why)"
    done
    { # the copy is open before it moves: the end of the lease may remove it
        offer </dev/null
        op "$@"
    } <"$copy" || fail "another writer has removed $copy"
    rm -f -- "$copy"
}

offer() {
    if [ "$keep" = no ]; then
        sec h has
    elif keys=$(serve 2>"$W/why") && { chmod 644 -- "$copy" && mv -f -- "$copy" "$copies/files/$sum"; } 2>"$W/why"; then
        sec h serves "$keys"
    else
        sec h has "$(why)"
    fi
}

untaken() {
    why >&2
    return "${taken:-1}"
}

why() { head -c 300 "$W/why" | tr -s '\r\n' '  '; }

# What the disk has room for: a copy to keep, a copy for the time of one operation, or none. Below 15%, a kubelet evicts pods and deletes
# unused images. An archive is there as the copy, in the runtime's store, and unpacked; a copy to keep leaves 2 GiB for later steps.
room() {
    set -- $(stat -f -c '%a %b %S' -- "$S") 0 0 0
    spare=$(($1 * $3 - $2 * $3 / 6 - 5 * size))
    if [ "$spare" -le 0 ]; then
        echo none
    elif [ "$spare" -le 2147483648 ]; then
        echo pass
    else
        echo keep
    fi
}

# What cannot be written is read all the same: the next line of kha comes after it.
send() {
    { take "$size"; echo "$?" >"$W/taken"; } | { cat >"$copy" || cat >/dev/null; }
    read -r taken <"$W/taken" && [ "$taken" = 0 ]
}

# The peer is not trusted: the file cannot grow beyond its size.
fetch() (
    trap 'rm -f -- "$W/login"' EXIT
    printf '%s\n' "$login" | base64 -d >"$W/login" && echo "peer ecdsa-sha2-nistp256 $hostkey" >"$W/peer" || exit
    ulimit -f "$((size / 512 + 1))" || exit
    tool sftp -b /dev/null -F /dev/null -P "$HP" -i "$W/login" -o IdentitiesOnly=yes -o IdentityAgent=none -o LogLevel=ERROR -o "BindAddress=$HA" \
        -o HostKeyAlias=peer -o "UserKnownHostsFile=$W/peer" -o GlobalKnownHostsFile=/dev/null -o StrictHostKeyChecking=yes \
        -o CheckHostIP=no -o ConnectTimeout=5 -o ServerAliveInterval=5 -o ServerAliveCountMax=2 \
        "nobody@[$peer]:/$sum" "$copy" </dev/null >/dev/null
)

unchanged() {
    is=$(openssl dgst -sha256 -r <"$copy" 2>/dev/null) || is=$(sha256sum <"$copy") || return
    [ "${is%% *}" = "$sum" ] || {
        echo "what arrived has the sha256 ${is%% *}, not $sum" >&2
        return 1
    }
}

# Starts the server unless it runs, and prints its host key and the key to log in. The peers get no shell: as nobody, they can read a
# file of one folder if they know its digest. The key exchange is one that FIPS allows and that costs little for each file.
serve() {
    [ ! -s "$copies/pid" ] || return 0
    sshd=$(command -v sshd) || {
        echo 'there is no program sshd' >&2
        return 1
    }
    rm -f -- "$W/new"
    mkdir -- "$copies" && mkdir -m 755 -- "$copies/files" &&
        ssh-keygen -q -t ecdsa -b 256 -N '' -C '' -f "$copies/host" </dev/null >&2 &&
        ssh-keygen -q -t ecdsa -b 256 -N '' -C '' -f "$W/new" </dev/null >&2 &&
        read -r type public rest <"$W/new.pub" && read -r type own rest <"$copies/host.pub" &&
        printf '%s\n' "Port $HP" "ListenAddress $HA" "HostKey $copies/host" "PidFile $copies/pid" \
            'KexAlgorithms ecdh-sha2-nistp256' 'Ciphers aes128-gcm@openssh.com' 'LoginGraceTime 20' 'ClientAliveInterval 10' \
            'UsePAM no' 'UseDNS no' 'AuthenticationMethods publickey' 'PasswordAuthentication no' 'PermitRootLogin no' 'AuthorizedKeysFile none' \
            "AuthorizedKeysCommand /bin/echo restrict $type $public" 'AuthorizedKeysCommandUser nobody' 'DisableForwarding yes' \
            "ChrootDirectory $copies/files" 'Subsystem sftp internal-sftp' 'ForceCommand internal-sftp -R -P opendir' >"$copies/config" &&
        printf 'AllowUsers nobody@%s\n' $peers >>"$copies/config" || {
        rm -rf -- "$copies"
        return 1
    }
    # The lease ends the server when it ends itself. This is for a lease that was killed, or has ended before.
    setsid /bin/sh -c '
        "$4" -D -f "$1/config" &
        while kill -0 "$!" 2>/dev/null && [ -d "$1" ] && read -r now <"$2/epoch" && [ "$now" = "$3" ] && ! flock -n "$2/lease" true; do
            sleep 1
        done
        kill "$!" 2>/dev/null
        rm -rf -- "$1"
    ' kha-handover "$copies" "$S" "$E" "$sshd" </dev/null >/dev/null &
    n=0
    until [ -s "$copies/pid" ]; do
        n=$((n + 1))
        [ -d "$copies" ] && [ "$n" -lt 250 ] || {
            echo "sshd does not listen on port $HP of $HA" >&2
            rm -rf -- "$copies"
            return 1
        }
        sleep 0.02
    done
    printf '%s ' "$own"
    base64 -w 0 <"$W/new"
    rm -f -- "$W/new"
}
