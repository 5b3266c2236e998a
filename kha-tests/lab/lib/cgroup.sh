# shellcheck shell=bash
# Each node gets a cgroup of its own in every hierarchy, so that its systemd, its containers and its kubelet keep to themselves.
# They are also how the lab knows what belongs to a node: everything in there, and nothing else, is ended with it.

# The hierarchies: one a controller (cgroup v1) or one for all (v2).
cgroup_roots() {
    if is_cgroup_v2; then echo "$cgroup_top" # a VPN client may have mounted a v1 hierarchy beside it
    else awk '$3 == "cgroup" || $3 == "cgroup2" { print $2 }' /proc/self/mounts; fi
}

cgroup_top=/sys/fs/cgroup
is_cgroup_v2() { [ -e "$cgroup_top/cgroup.controllers" ]; }

# cgroup_enter NODE [LEAF]: put the calling shell there. Call it in a subshell that becomes the node.
# With v2, a cgroup that has processes cannot delegate controllers. So the lab's shells and the container each get a leaf.
cgroup_enter() {
    local root folder target controller
    for root in $(cgroup_roots); do
        target=$root/$lab_name/$1
        mkdir -p "$target"
        if is_cgroup_v2; then
            for folder in "$root" "$root/$lab_name" "$target"; do
                for controller in $(<"$root/cgroup.controllers"); do
                    echo "+$controller" 2>/dev/null >>"$folder/cgroup.subtree_control" || true # check_node names those that matter
                done
            done
            target+=/${2:-lab}
            mkdir -p "$target"
        elif [[ -e $root/cpuset.cpus && ! -e $root/cgroup.controllers ]]; then
            for folder in "$root/$lab_name" "$target"; do
                cat "$root/cpuset.cpus" >"$folder/cpuset.cpus"; cat "$root/cpuset.mems" >"$folder/cpuset.mems"
            done
        fi
        cgroup_prefer "$root/$lab_name"
        echo "$BASHPID" >"$target/cgroup.procs"
    done
}

# cgroup_restore_controllers 'CONTROLLER..': the top delegates only these again. The kernel keeps one that others have begun to delegate.
cgroup_restore_controllers() {
    local controller
    for controller in $(<"$cgroup_top/cgroup.subtree_control"); do
        [[ " $1 " = *" $controller "* ]] || echo "-$controller" 2>/dev/null >"$cgroup_top/cgroup.subtree_control" || true
    done
}

# cgroup_prefer FOLDER: by default all hosts together would get as much CPU as one thread of a build beside them. This is 16 times that.
cgroup_prefer() {
    [ ! -e "$1/cpu.shares" ] || echo 16384 >"$1/cpu.shares"
    [ ! -e "$1/cpu.weight" ] || echo 1600 >"$1/cpu.weight"
}

# What `lab exec` runs is in a cgroup beside the lab's, so that `lab down` does not end it.
cgroup_of_exec=$lab_name.exec

# cgroup_prefer_caller: gives the calling shell the same weight as the hosts have together. Other hierarchies keep it where it is.
cgroup_prefer_caller() {
    local root
    for root in $(cgroup_roots); do
        [ -e "$root/$lab_name/cpu.shares" ] || [ -e "$root/$lab_name/cpu.weight" ] || continue
        mkdir -p "$root/$cgroup_of_exec"
        cgroup_prefer "$root/$cgroup_of_exec"
        echo "$BASHPID" >"$root/$cgroup_of_exec/cgroup.procs"
    done
}

# The one hierarchy that is asked who lives there. The freezer comes first: no systemd of this machine moves processes in it.
cgroup_watched() {
    local roots wanted; roots=$(cgroup_roots)
    for wanted in /freezer$ /systemd$ '^/sys/fs/cgroup$'; do ! grep -m 1 -e "$wanted" <<<"$roots" || return 0; done
}

# cgroup_names: whatever of this lab has a cgroup.
cgroup_names() {
    local folder
    for folder in "$(cgroup_watched)/$lab_name"/*/; do
        [ ! -d "$folder" ] || basename "$folder"
    done
}

# cgroup_processes NODE: the process ids in there, as this machine counts them.
cgroup_processes() {
    local folder; folder=$(cgroup_watched)/$lab_name/$1
    [ ! -d "$folder" ] || find "$folder" -name cgroup.procs -exec cat {} + 2>/dev/null || true
}

# cgroup_kill NODE: end everything in there at once, as a power cut does.
cgroup_kill() {
    local tries processes
    for ((tries = 0; tries < 200; tries++)); do
        mapfile -t processes < <(cgroup_processes "$1")
        [ ${#processes[@]} != 0 ] || break
        kill -KILL "${processes[@]}" 2>/dev/null || true
        sleep 0.05
    done
    [ ${#processes[@]} = 0 ] || fail "$1 does not end: processes ${processes[*]} stay"
    cgroup_remove "$1"
}

# cgroup_remove [NODE]: the empty folders.
cgroup_remove() {
    local root
    for root in $(cgroup_roots); do
        [ ! -d "$root/$lab_name/${1:-}" ] || find "$root/$lab_name/${1:-}" -depth -type d -exec rmdir {} + 2>/dev/null || true
        [ -n "${1:-}" ] || rmdir "$root/$cgroup_of_exec" 2>/dev/null || true
    done
}

# cgroup_memory NODE: MiB in use, without file cache that could go at once.
cgroup_memory() {
    local root folder
    for root in $(cgroup_roots); do
        folder=$root/$lab_name/$1
        if [ -e "$folder/memory.usage_in_bytes" ]; then
            awk -v used="$(cat "$folder/memory.usage_in_bytes")" '$1 == "total_inactive_file" { idle = $2 } END { printf "%d\n", (used - idle) / 1048576 }' "$folder/memory.stat"; return
        elif [ -e "$folder/memory.current" ]; then
            awk -v used="$(cat "$folder/memory.current")" '$1 == "inactive_file" { idle = $2 } END { printf "%d\n", (used - idle) / 1048576 }' "$folder/memory.stat"; return
        fi
    done
    echo 0
}
