# shellcheck shell=bash
# Tools that come from the lab's own Debian 12, so that they are the same on every machine and need not be installed on it.

# The base's lib64 has only an absolute link, which leads to the machine's loader.
base_libraries=usr/lib/x86_64-linux-gnu
base_loader() { echo "$(layer base)/$base_libraries/ld-linux-x86-64.so.2"; }

make_tools() { over_base "$1" fill_tools; }
fill_tools() {
    local name
    apt_in systemd-container gcc libc6-dev "$1"
    for name in dns pause relay; do
        in_root "$1" gcc -static -O2 -Wall -x c -o "/$name" - <"$lab_home/files/$name.c"
    done
}

# compiled NAME: the binary of files/NAME.c. It is static, so it runs in an empty image.
compiled() { echo "$(layer tools)/$1"; }

# exec_nspawn ARGUMENT..: replaces the calling shell, in the lab's network.
exec_nspawn() {
    local tools libraries with_id=(); tools=$(layer tools)
    libraries=$(printf '%s:' {"$tools","$(layer base)"}/$base_libraries{,/systemd})
    local loader=$tools/$base_libraries/ld-linux-x86-64.so.2 # is there if libc6-dev has brought a newer libc
    [ -e "$loader" ] || loader=$(base_loader)
    # nspawn derives MAC addresses from the machine's id, which a machine without systemd lacks.
    # shellcheck disable=SC2016 # for the inner shell
    grep -qsE '^[0-9a-f]{32}$' /etc/machine-id ||
        with_id=(unshare --mount --propagation slave sh -c 'mount --bind "$0" /etc && exec "$@"' "$(layer base)/etc")
    exec nsenter --net="$network_namespace" "${with_id[@]}" "$loader" --inhibit-cache --library-path "${libraries%:}" "$tools/usr/bin/systemd-nspawn" "$@"
}
