# shellcheck shell=bash
# One node: a systemd-nspawn container that boots a whole Debian, with a disk, a name, keys and a network cable of its own.

node_folder() { echo "$lab_state/nodes/$1"; }
node_root() { echo "$lab_state/nodes/$1/root"; }
node_runs() { [ -n "$(cgroup_processes "$1")" ]; }

# The file systems in these folders are plain folders of the disk: overlay over overlay does not work.
node_plain=(/var/lib/containerd /var/lib/docker /var/lib/kubelet)

# node_make NODE: its disk with everything that tells it from the others. Nothing if it is there.
node_make() {
    local folder root; folder=$(node_folder "$1"); root=$(node_root "$1")
    is_vm "$1" || node_mount "$1"
    [ ! -e "$folder/made" ] || return 0
    if is_vm "$1"; then vm_make "$1"
    else
        node_identity "$1"
        echo "nameserver $(numbered 1)" >"$root/etc/resolv.conf" # a real CoreDNS does not start without one
        node_modules "$root"
        if [ "$family" = redhat ]; then node_redhat "$root"; else node_runtime "$root"; fi
        disk_flush "$1"
    fi
    touch "$folder/made"
}

# node_identity NODE: its name, address and keys, into its mounted disk.
node_identity() {
    local node=$1 root type; root=$(node_root "$1")
    echo "$node" >"$root/etc/hostname"
    printf '127.0.0.1 localhost\n::1 localhost\n%s %s\n' "$(address "$node")" "$node" >"$root/etc/hosts"
    tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
    node_network "$node" >"$root/etc/systemd/network/10-eth0.network"
    for type in ed25519 ecdsa rsa; do
        rm -f "$root/etc/ssh/ssh_host_${type}_key"
        ssh-keygen -q -t $type -N '' -C "root@$node" -f "$root/etc/ssh/ssh_host_${type}_key"
    done
    node_login "$root" 0 root
    node_login "$root" 1000 home/ops
    node_login "$root" 1001 home/dev
}

# node_network NODE: its file for systemd-networkd.
node_network() {
    printf '[Match]\nName=eth0\n\n[Network]\n'
    [[ $lab_ip != *4* ]] || printf 'Address=%s/24\nGateway=%s\n' "$(address "$1" 4)" "$lab_gateway"
    [[ $lab_ip != *6* ]] || printf 'Address=%s/64\nGateway=%s\n' "$(address "$1" 6)" "$(numbered 1 6)"
}

node_mount() {
    local folder root disk; folder=$(node_folder "$1"); root=$(node_root "$1"); disk=$(disk_folder "$1")
    disk_mount "$1"
    mkdir -p "$disk"/{changes,work} "$root" "${node_plain[@]/#/$disk/plain}"
    if mountpoint -q "$root"; then return; fi
    # A disk belongs to the layers it was made over.
    [ -e "$folder/layers" ] || node_layers >"$folder/layers"
    mount -t overlay overlay -o "lowerdir=$(cat "$folder/layers"),upperdir=$disk/changes,workdir=$disk/work" "$root" ||
        fail "the disk of $1 cannot be mounted" "The layers it was made over may be gone. Start afresh: $0 down, then $0 up"
}

# node_login ROOT UID HOME: let the lab's key in.
node_login() {
    mkdir -p "$1/$3/.ssh"; chmod 700 "$1/$3/.ssh"
    install -m 600 "$lab_key.pub" "$1/$3/.ssh/authorized_keys"
    chown -R "$2:$2" "$1/$3/.ssh"
}

# node_modules ROOT: let modprobe find what this kernel has. A kernel with modules brings its folder (bound at boot); for one
# that has all built in, a list of what it has, so that modprobe succeeds for these and fails for others, as on a host.
node_modules() {
    local folder; folder=$1/lib/modules/$(uname -r)
    mkdir -p "$folder"
    [ ! -d "/lib/modules/$(uname -r)" ] || return 0
    node_builtin_modules >"$folder/modules.builtin"
    : >"$folder/modules.order"
    chroot "$1" depmod "$(uname -r)" 2>/dev/null # it warns that modules.builtin.modinfo is missing
}

node_builtin_modules() {
    local option module config
    config=$(zcat /proc/config.gz 2>/dev/null || true)
    while read -r option module; do
        # A kernel that does not tell is believed to have everything.
        if [ -z "$config" ] || grep -q "^CONFIG_$option=y" <<<"$config"; then echo "kernel/lab/$module.ko"; fi
    done <"$lab_home/files/modules"
}

# node_runtime ROOT: the container runtime's configuration that depends on the Kubernetes version.
node_runtime() {
    local config=$1/etc/containerd/config.toml pause
    [ "$runtime" = containerd ] || return 0
    pause=$(cat "$(version_folder "$version")/pause-image")
    if [ -e "$config" ]; then
        sed -i -E "s#^(\s*sandbox(_image)? = ).*#\1'$pause'#" "$config"
    fi
}

# node_boot NODE: start it and wait until it is there. What an interrupted boot left undone is done.
node_boot() {
    local folder; folder=$(node_folder "$1")
    if ! node_runs "$1"; then rm -f "$folder/booted"; node_start "$1"; fi
    [ ! -e "$folder/booted" ] || return 0
    is_plugged "$1" || plug "$1"
    node_wait "$1"
    touch "$folder/booted" "$folder/used"
}

node_booted() { node_runs "$1" && [ -e "$(node_folder "$1")/booted" ]; }

# node_start NODE: switch it on. Its output goes to console.log.
node_start() {
    is_vm "$1" || node_mount "$1"
    cgroup_remove "$1"
    unplug "$1"
    (
        cgroup_enter "$1"
        exec 8>&- 9>&- </dev/null >>"$(node_folder "$1")/console.log" 2>&1
        unset KHA_LAB_ERROR_FILE
        exec setsid "$lab_home/lab" run "$1"
    ) &
    disown
}

# node_run NODE: from switched on to switched off. A node that restarts is started again.
node_run() {
    while if is_vm "$1"; then vm_run "$1"; else container_run "$1"; fi; do
        rm -f "$(node_folder "$1")/booted"
        cgroup_remove "$1" # a kubelet would look for the container of each old cgroup, for three seconds
        unplug "$1"
        plug "$1" &
    done
}

# container_run NODE: succeeds if the node restarts, which ends systemd-nspawn with 133.
container_run() {
    local node=$1 plain bind=() status=0
    for plain in "${node_plain[@]}"; do bind+=("--bind=$(disk_folder "$node")/plain$plain:$plain"); done
    [ ! -d "/lib/modules/$(uname -r)" ] || bind+=("--bind-ro=/lib/modules/$(uname -r)")
    (
        cgroup_enter "$node" container
        apparmor_enter
        exec_nspawn -q -D "$(node_root "$node")" -M "$lab_name-$node" --hostname="$node" --settings=no \
            --register=no --keep-unit --network-veth-extra="$(cable "$node"):eth0" --resolv-conf=off --timezone=off --link-journal=no \
            --capability=all --system-call-filter=@known --bind=/dev/kmsg "${bind[@]}" --boot \
            SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1 # without this, Debian 13 does not boot where the machine has cgroups of version 1
    ) || status=$?
    disk_flush "$node" # as a kernel does when it is shut down
    [ $status = 133 ]
}

# node_reboot NODE: an ordinary restart.
node_reboot() {
    local began=$SECONDS
    node_ssh "$1" systemctl reboot </dev/null || true # the connection may end first
    while [ -e "$(node_folder "$1")/booted" ]; do
        [ $((SECONDS - began)) -lt 180 ] || fail "$1 did not shut down in 180 s" "See $(node_folder "$1")/console.log"
        sleep 0.2
    done
    node_boot "$1"
}

# node_wait NODE: until its SSH server lets the lab in and its container runtime, or its firewall, runs.
# A test may have broken the runtime, so a later boot only has to end.
node_wait() {
    local began=$SECONDS service=$runtime limit=180 connecting=10
    [ "$family" != redhat ] || service=firewalld
    ! is_vm "$1" || service=multi-user.target limit=900 connecting=30
    [ ! -e "$(node_folder "$1")/used" ] || service+=" multi-user.target"
    until node_ssh "$1" -o ConnectTimeout=$connecting "systemctl is-active --quiet $service" 2>/dev/null </dev/null; do
        node_runs "$1" || node_failed "$1" "ended while booting"
        [ $((SECONDS - began)) -lt $limit ] || node_failed "$1" "did not come up in $limit s"
        sleep 0.3
    done
}

# node_failed NODE WHAT
node_failed() {
    local log lines; log=$(node_folder "$1")/console.log
    mapfile -t lines < <(tail -n 3 "$log")
    fail "$1 $2. The end of $log:" "${lines[@]}"
}

# node_ssh NODE [OPTION..] [COMMAND]
node_ssh() {
    inside ssh -F /dev/null -i "$lab_key" -o UserKnownHostsFile="$lab_known_hosts" -o StrictHostKeyChecking=yes -o IdentitiesOnly=yes -o LogLevel=ERROR "root@$(address "$1")" "${@:2}"
}

# node_crash NODE..: power off without a word. The cable goes first, or the kernel would say goodbye for every connection. The disk is next,
# or the mounts of ending containers would flush it.
node_crash() {
    local node
    for node; do cut_node "$node" 2>/dev/null || true; done # one that is off has no cable
    for node; do disk_cut "$node"; done
    for node; do unplug "$node"; node_unmount "$node"; is_vm "$node" || node_mount "$node"; done
}

node_unmount() { cgroup_kill "$1"; unmount "$(node_root "$1")"; unmount "$(disk_folder "$1")"; }

# node_wipe NODE: another machine takes its place.
node_wipe() { node_crash "$1"; node_remove "$1"; node_make "$1"; write_known_hosts; node_boot "$1"; }

node_snapshot() { disk_flush "$1"; node_copy_disk "$1" "$(disk_file "$1")"{,.snapshot}; }

node_revert() {
    [ -e "$(disk_file "$1").snapshot" ] || fail "$1 has no snapshot" "Take one: $0 snapshot $1"
    node_copy_disk "$1" "$(disk_file "$1")"{.snapshot,}
}

# node_copy_disk NODE FROM TO: into a new file, because an earlier loop device may still hold the old one.
node_copy_disk() { node_crash "$1"; node_unmount "$1"; cp --sparse=always "$2" "$3.new"; mv "$3.new" "$3"; node_boot "$1"; }

# node_add_package NODE PACKAGE
node_add_package() {
    local folder; folder=$(part "$lab_suite" "$2-for-$(basename "$(layer base)")")
    [ "$family" = debian ] || fail "only nodes of the family debian take such a package"
    [ -d "$folder" ] || long "fetching $2 from Debian $lab_suite" fetch_for_base "$2" "$folder"
    # shellcheck disable=SC2016  # for the node's shell
    tar -C "$folder" -cf - . | node_ssh "$1" 'cd "$(mktemp -d)" && tar -xf - && dpkg --force-unsafe-io -i ./*.deb && rm -r "$PWD"'
}

node_remove() {
    disk_cut "$1" # nothing has to be written any more
    node_unmount "$1"
    rm -rf --one-file-system "$(node_folder "$1")"
}
