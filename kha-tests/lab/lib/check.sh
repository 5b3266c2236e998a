# shellcheck shell=bash
# Whether this machine can run the lab. The checks download nothing, and print one line for each problem.

# require CHECK..: fails with the problems of all of them.
require() {
    local each problems
    mapfile -t problems < <(for each; do "$each"; done)
    [ ${#problems[@]} = 0 ] || fail "this machine cannot run the lab:" "${problems[@]}"
}

check_kernel() {
    local error module
    error=$(unshare --net --mount --pid --fork true 2>&1) || echo "It cannot create namespaces, as in an unprivileged container ($error)."
    { losetup --find | xargs test -b; } 2>/dev/null || echo "It has no loop devices, which the nodes' disks need."
    [ -c /dev/kmsg ] || echo "It has no /dev/kmsg, which the kubelet reads."
    [ -w /proc/sys/fs/inotify/max_user_instances ] || echo "/proc/sys is read-only, as in an unprivileged container."
    if [[ -d /lib/modules/$(uname -r) && -n $(command -v modprobe) ]]; then
        for module in overlay veth br_netfilter nf_tables; do
            [ -d /sys/module/$module ] || modprobe --dry-run --quiet $module || echo "Its kernel lacks the module $module."
        done
    elif [[ ! -d /lib/modules/$(uname -r) && ! -d /proc/sys/net/bridge ]]; then
        echo "The running kernel's modules are missing, and br_netfilter is not loaded. If the kernel was upgraded, reboot."
    fi
}

check_cgroups() {
    local controller missing=()
    for controller in cpu cpuset memory pids; do
        if is_cgroup_v2; then [ -w "$cgroup_top/cgroup.procs" ] && grep -qw $controller "$cgroup_top/cgroup.controllers"
        else [ -w "$cgroup_top/$controller/cgroup.procs" ]
        fi || missing+=("$controller")
    done
    [ ${#missing[@]} = 0 ] || echo "Pods need cgroup controllers that are missing or read-only in $cgroup_top: ${missing[*]}."
    # Only the real root, which has no type, may have both processes and children with controllers.
    [[ ! -e $cgroup_top/cgroup.type || -z $(<"$cgroup_top/cgroup.procs") ]] || echo "It is a container that cannot delegate cgroup controllers."
}

check_cache() {
    local probe advice="Set KHA_LAB_CACHE to a directory on a local disk."
    [[ $lab_cache =~ ^/[^[:space:],:]+$ ]] || { echo "The cache's path must be absolute, without spaces, commas and colons: $lab_cache. $advice"; return; }
    if ! { mkdir -p "$lab_cache" && probe=$(mktemp -d -p "$lab_cache"); } 2>/dev/null; then echo "$lab_cache cannot be written. $advice"; return; fi
    mkdir "$probe"/{lower,upper,work}
    if findmnt -no OPTIONS -T "$probe" | tail -n 1 | grep -qwE 'noexec|nodev'; then echo "$lab_cache is mounted with noexec or nodev. $advice"
    elif unshare --mount true && ! unshare --mount mount -t overlay overlay -o "lowerdir=$probe/lower,upperdir=$probe/upper,workdir=$probe/work" "$probe"; then
        echo "The file system of $lab_cache does not support overlays. $advice"
    fi 2>/dev/null
    rm -rf "$probe"
}

# check_capacity: for a cluster on all nodes. `lab up` does not ask, because bare hosts need far less.
check_capacity() {
    local memory needed=$((1024 + masters * 1280 + workers * 512)) cache=4096 state=$(((masters + workers) * 1536))
    [ "$(nproc)" -ge 2 ] || echo "It has one CPU core, and the cluster needs two."
    [ ! -e "$network_namespace" ] || return 0 # the lab has taken its share already
    memory=$(awk '$1 == "MemAvailable:" { print int($2 / 1024) }' /proc/meminfo)
    [ "$memory" -ge $needed ] || echo "It has $memory MiB of free memory, and the cluster needs $needed MiB."
    ! is_up || return 0 # its disks are there
    [ -z "$(cached_versions)" ] || cache=0
    if [ "$(stat -Lc %d "$(existing "$lab_cache")")" = "$(stat -Lc %d "$(existing "$lab_state")")" ]; then check_space "$lab_state" $((cache + state))
    else check_space "$lab_cache" $cache; check_space "$lab_state" $state; fi
}

check_space() { # DIRECTORY MIB
    local free; free=$(df -Pm "$(existing "$1")" | awk 'NR == 2 { print $4 }')
    [ "$free" -ge "$2" ] || echo "The disk of $1 has $free MiB free, and the lab needs $2 MiB."
}

existing() { if [ -e "$1" ]; then echo "$1"; else existing "$(dirname "$1")"; fi; }

# check_node NODE: once for each new container; later, tests break nodes on purpose.
check_node() {
    local problem stamp; stamp=$(node_folder "$1")/checked
    if is_vm "$1" || [ -e "$stamp" ]; then return; fi
    problem=$(node_ssh "$1" sh <"$lab_home/files/check-node" 2>&1) || fail "$1 has booted, but cannot run pods:" "$problem"
    touch "$stamp"
}

describe_changes() {
    local missing; missing=$(missing_packages "${machine_packages[@]}" | paste -sd' ')
    cat <<END
Installs:   ${missing:-no packages}
Downloads:  Debian 12 and Kubernetes, once, to $lab_cache (about 3 GiB unpacked)
Starts:     $((masters + workers)) privileged containers with a high CPU priority and a network of their own,
            with their disks in $lab_state
Kernel:     raises the limits of inotify and keys, and loads modules for container networks
"lab down" removes the containers and restores the kernel's settings. Packages and downloads stay.
END
}
