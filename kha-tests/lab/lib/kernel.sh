# shellcheck shell=bash
# All nodes share the machine's kernel. What the first lab changes in it is restored when the last one ends.
# Settings that a node must never change are in files/mounts.

kernel_kept=/run/kha-lab-kernel
kernel_settings=(kernel.keys.root_maxkeys kernel.keys.root_maxbytes fs.inotify.max_user_instances fs.inotify.max_user_watches vm.max_map_count)
bridge_settings=(net.bridge.bridge-nf-call-{ip,ip6,arp}tables)
apparmor_namespaces=/sys/kernel/security/apparmor/policy/namespaces

kernel_prepare() {
    mkdir -p $kernel_kept/labs
    [ -e $kernel_kept/values ] || sysctl -e "${kernel_settings[@]}" >$kernel_kept/values
    [ -e $kernel_kept/controllers ] || ! is_cgroup_v2 || cat "$cgroup_top/cgroup.subtree_control" >$kernel_kept/controllers
    touch "$kernel_kept/labs/$lab_name"
    # All nodes count as one user, and Linux's default of 128 instances is meant for one host.
    kernel_raise fs.inotify.max_user_instances 1024
    kernel_raise fs.inotify.max_user_watches 131072
    if [ ! -d /proc/sys/net/bridge ]; then
        touch $kernel_kept/br_netfilter
        modprobe br_netfilter || fail "the kernel module br_netfilter, which Services need, cannot be loaded"
        # By default the module sends the machine's bridged traffic through its firewall, where Docker's rules drop it.
        outside sysctl -qw "${bridge_settings[@]/%/=0}"
    fi
    [ ! -w $apparmor_namespaces ] || mkdir -p "$apparmor_namespaces/$lab_name"
}

kernel_raise() { [ "$(sysctl -n "$1")" -ge "$2" ] || sysctl -qw "$1=$2"; } # SETTING MINIMUM

# AppArmor attaches profiles by path, also in containers. In a namespace of its own, a node neither gets nor changes the machine's.
apparmor_enter() {
    [ ! -d "$apparmor_namespaces/$lab_name" ] || printf 'changeprofile :%s:unconfined' "$lab_name" >"/proc/$BASHPID/attr/apparmor/current"
}

# Whether something has begun to use br_netfilter: on the machine, or in containers with bridges of their own, such as k3d's.
others_filter_bridges() {
    local process
    [[ $(outside sysctl -n "${bridge_settings[@]}") != *1* ]] || return 0
    for process in $(lsns --type net --noheadings --output PID); do
        [ ! "/proc/$process/ns/net" -ef "$network_namespace" ] || continue
        ! nsenter --target "$process" --net sh -c "sysctl -n ${bridge_settings[0]} | grep -q 1 && ip link show type bridge | grep -q ." 2>/dev/null || return 0
    done
    return 1
}

kernel_restore() {
    [ ! -d "$apparmor_namespaces/$lab_name" ] || rmdir "$apparmor_namespaces/$lab_name"
    rm -f "$kernel_kept/labs/$lab_name"
    [ -z "$(ls $kernel_kept/labs 2>/dev/null)" ] || return 0
    [ ! -e $kernel_kept/values ] || sysctl -q -p $kernel_kept/values || say "some of the kernel's settings could not be restored"
    [ ! -e $kernel_kept/controllers ] || cgroup_restore_controllers "$(<$kernel_kept/controllers)"
    if [[ -e $kernel_kept/br_netfilter && -d /proc/sys/net/bridge ]] && ! others_filter_bridges; then
        rmmod br_netfilter || say "the kernel module br_netfilter stays loaded, but is switched off"
    fi
    rm -rf $kernel_kept
}
