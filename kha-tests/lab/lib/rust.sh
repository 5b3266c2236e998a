# shellcheck shell=bash
# The coreutils and the sudo that are written in Rust, as Ubuntu has them since 25.10: Debian sid's, with the libraries that they want.

rust_libraries=(libc6 libgcc-s1 libselinux1 libssl3t64 libsystemd0)

# make_rust FOLDER: bin/ and lib/, to lie in /usr/lib/kha-lab/rust on a node.
make_rust() {
    local package program
    rm -rf "$1.new"; mkdir -p "$1.new/bin" "$1.new/lib"
    for package in "${rust_libraries[@]}"; do
        find "$(part sid "$package")" -name '*.so*' -path '*x86_64-linux-gnu/*' ! -path '*/gconv/*' -exec cp -a {} "$1.new/lib/" \;
    done
    cp "$(part sid rust-coreutils)/usr/bin/coreutils" "$(part sid sudo-rs)/usr/lib/cargo/bin/sudo" "$1.new/bin/"
    for program in "$1.new"/bin/*; do # rpath, not runpath: the libraries' own libraries are looked for there as well
        patchelf --set-interpreter /usr/lib/kha-lab/rust/lib/ld-linux-x86-64.so.2 --force-rpath --set-rpath /usr/lib/kha-lab/rust/lib "$program"
    done
    mv "$1.new" "$1"
}

# node_rust NODE: all but those that Ubuntu keeps from GNU.
node_rust() {
    tar -C "$(part sid rust)" -cf - . | node_ssh "$1" "mkdir -p /usr/lib/kha-lab/rust && tar -C /usr/lib/kha-lab/rust -xf - --no-same-owner"
    node_ssh "$1" 'cd /usr/lib/kha-lab/rust/bin && chmod 4755 sudo && for name in $(./coreutils --list); do
        case $name in cp | df | mv | rm | true) continue ;; esac
        for folder in /usr/bin /usr/sbin; do [ ! -e "$folder/$name" ] || ln -sf "$PWD/coreutils" "$folder/$name"; done
    done; ln -sf "$PWD/sudo" /usr/bin/sudo; stat --version; sudo --version' </dev/null
}

lab_rust() {
    local package node
    for package in rust-coreutils sudo-rs "${rust_libraries[@]}"; do need_part sid "$package"; done
    need patchelf
    [ -d "$(part sid rust)" ] || make_rust "$(part sid rust)"
    for node in $(all_nodes); do node_rust "$node"; done
}
