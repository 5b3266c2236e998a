# shellcheck shell=bash disable=SC1090
# The lab as a whole: up, down, and what it tells about itself.

is_up() { [ -e "$lab_settings" ]; }
need_up() {
    need_root
    is_up || fail "no lab is up" "Start one: $0 up"
    [ -e "$network_namespace" ] || fail "the lab is stopped, as after a reboot" "Start it as you did before, or remove it: $0 down"
    . "$lab_settings"
}
all_nodes() { names master "$masters"; names worker "$workers"; }
need_node() {
    local node
    for node; do grep -qx -- "$node" <<<"$(all_nodes)" || fail "there is no node '$node'" "Nodes: $(all_nodes | paste -sd' ')"; done
}
need_root() { [ "$(id -u)" = 0 ] || fail "the lab needs root: it makes network namespaces, mounts and cgroups" "Run it with sudo."; }

machine_packages=(debootstrap ca-certificates curl xz-utils iproute2 openssh-client util-linux mount e2fsprogs procps kmod gpg gpg-agent gpgconf)

# prepare WHAT RUNTIME: everything that is kept in the cache. Sets $version and $runtime.
prepare() {
    locked 8 "$lab_cache/lock"
    need "${machine_packages[@]}"
    adopt_apt_proxy
    if [[ $1 =~ ^v?1\.[0-9]+$ ]]; then kubernetes_of_minor "${1#v}"; else kubernetes_find "$1"; fi
    runtime=$2
    [ -n "$runtime" ] || { if at_least "$version" 1.24; then runtime=containerd; else runtime=docker; fi; }
    [ "$family:$runtime" != debian13:docker ] || fail "hosts with Debian 13 have only containerd" "Take Kubernetes 1.24 or later, or --runtime containerd."
    [ "$family" != redhat ] || need rpm createrepo-c
    need_layer base
    need_layer tools
    [ "$(node_layer)" != containerd2 ] || need_part sid containerd
    need_layer "$(node_layer)"
    [ -z "$lab_vms" ] || { need fdisk; need_layer kernel; need_layer vm; }
    need_coredns
    kubernetes_prepare
    [ "$family" != redhat ] || { need_distribution; need_docker; need_kubernetes_rpms; }
    exec 8>&-
}

cluster_up() {
    local want node nodes
    want=$(printf 'masters=%s workers=%s version=%s runtime=%s family=%s' "$masters" "$workers" "$version" "$runtime" "$family")
    [ "$lab_ip" = 4 ] || want+=" lab_ip=$lab_ip"
    [ -z "$lab_vms" ] || want+=" lab_vms=$lab_vms"
    for node in ${lab_vms//,/ }; do need_node "$node"; done
    ! is_cgroup_v2 || at_least "$version" 1.19 || fail "Kubernetes $version does not support cgroup v2, which this machine has" "Take 1.19 or later."
    if is_up && [ "$(cat "$lab_settings")" != "$want" ]; then
        [ "$replace" = yes ] || fail "another lab is up: $(cat "$lab_settings")" "asked for: $want" "To end it and start the new one: --replace. Or give the new one a name: KHA_LAB_NAME=kha-lab2"
        cluster_down
    fi
    mkdir -p "$lab_state"; chmod 700 "$lab_state"
    echo "$want" >"$lab_settings"
    [ -e "$lab_key" ] || ssh-keygen -q -t ed25519 -N '' -C "$lab_name" -f "$lab_key"
    kernel_prepare
    network_up
    for node in $(all_nodes); do node_make "$node"; done
    write_known_hosts
    packages_serve
    names_serve
    if ! all_run; then
        say "booting $(all_nodes | paste -sd' ') ..."
        local began=$SECONDS
        mapfile -t nodes < <(all_nodes)
        together node_boot "${nodes[@]}"
        say "booted in $((SECONDS - began)) s"
    fi
    for node in $(all_nodes); do check_node "$node"; done
    say "up: $masters masters, $workers workers, Kubernetes $version, $runtime, $family. Next: $0 status; eval \"\$($0 env)\""
}

together() { # node_boot|node_reboot NODE..
    local node process processes=() failed=0
    for node in "${@:2}"; do "$1" "$node" & processes+=($!); done
    for process in "${processes[@]}"; do wait "$process" || failed=1; done
    [ $failed = 0 ] || fail "not every node came up"
}

all_run() { local node; for node in $(all_nodes); do node_booted "$node" || return 1; done; }

# Ends whatever of this lab's name there is, also what an interrupted `up` left.
cluster_down() {
    local name
    for name in $(cgroup_names); do cgroup_kill "$name"; done
    for name in "$lab_state"/nodes/*; do
        [ ! -d "$name" ] || node_remove "${name##*/}"
    done
    cgroup_remove
    [ ! -e "$network_namespace" ] || [ -z "$(ip netns pids "$lab_name")" ] || say "still at work in the lab's network, which goes with them: processes $(ip netns pids "$lab_name" | paste -sd' ')"
    kernel_restore
    network_down
    rm -rf --one-file-system "$lab_state"
    say "down"
}

# known_hosts from the keys on the disks: each node by address, by name, and by the relays that lead to it.
write_known_hosts() {
    local node key file hosts
    for node in $(all_nodes); do
        hosts=$(address "$node"),$node
        for file in "$lab_state/delay-$node"-*; do
            case $file in *.log) ;; *) [ ! -s "$file" ] || hosts+=",[127.0.0.1]:$(cat "$file")" ;; esac
        done
        for key in "$(node_root "$node")"/etc/ssh/ssh_host_*_key.pub; do echo "$hosts $(cut -d' ' -f1,2 "$key")"; done
    done >"$lab_known_hosts.new"
    mv "$lab_known_hosts.new" "$lab_known_hosts"
}

cluster_status() {
    local node state memory
    printf '%-10s %-15s %-8s %s\n' NODE ADDRESS STATE MEMORY
    for node in $(all_nodes); do
        memory=-
        if ! node_runs "$node"; then state=crashed
        else
            state=running memory="$(cgroup_memory "$node") MiB"
            ! is_cut "$node" || state='cut'
        fi
        printf '%-10s %-15s %-8s %s\n' "$node" "$(address "$node")" "$state" "$memory"
    done
}

cluster_kubectl() {
    [ -e "$lab_state/admin.conf" ] || fail "the lab has no cluster yet" "Build one: sudo bin/quickstart"
    NO_PROXY='*' KUBECONFIG=$lab_state/admin.conf KUBECACHEDIR=$lab_state/kubectl inside "$(version_folder "$version")/node/kubectl" "$@"
}

cluster_env() {
    local folder node masters_at=() workers_at=(); folder=$(version_folder "$version")
    for node in $(names master "$masters"); do masters_at+=("$(address "$node")"); done
    for node in $(names worker "$workers"); do workers_at+=("$(address "$node")"); done
    print_pairs LAB_MASTERS "${masters_at[*]}" LAB_WORKERS "${workers_at[*]}" \
        LAB_MASTER_NAMES "$(names master "$masters" | paste -sd' ')" LAB_WORKER_NAMES "$(names worker "$workers" | paste -sd' ')" \
        LAB_VIP "$(numbered "$lab_vip_number")" LAB_INTERFACE eth0 LAB_KEY "$lab_key" LAB_KNOWN_HOSTS "$lab_known_hosts" LAB_VERSION "$version" LAB_RUNTIME "$runtime" \
        LAB_PROGRAMS "$folder/node" LAB_IMAGES "$folder/images" LAB_APT "http://$lab_gateway:$lab_apt_port/$(minor "$version")/" LAB_APT_KEY "$repository_key" \
        LAB_FAMILY "$family" LAB_NETNS "$network_namespace" LAB_STATE "$lab_state"
    [[ $lab_ip != *,* ]] ||
        print_pairs LAB_SECOND_ADDRESSES "$(for node in $(all_nodes); do echo "$node=$(address "$node" "${lab_ip#*,}")"; done | paste -sd' ')"
    [ "$family" != redhat ] ||
        print_pairs LAB_RPM "$rpm_uri/$(minor "$version")/" LAB_DOCKER_RPM "$rpm_uri/docker/" LAB_RPM_KEY "$repository_key"
}

# print_pairs KEY VALUE ..: quoted where a shell needs it.
print_pairs() {
    while [ $# -gt 0 ]; do
        if [[ $2 =~ ^[A-Za-z0-9_./:,@%+=-]*$ ]]; then echo "$1=$2"; else echo "$1='${2//\'/\'\\\'\'}'"; fi
        shift 2
    done
}
