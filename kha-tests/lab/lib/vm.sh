# shellcheck shell=bash
# A node with a kernel of its own: Debian 13 on User-Mode Linux, a kernel that runs as a process and needs no KVM.

is_vm() { [[ ,$lab_vms, = *,$1,* ]]; }

vm_packages=systemd,systemd-sysv,systemd-resolved,udev,dbus,libpam-systemd,apparmor,openssh-server,sudo,ca-certificates,curl,iproute2,procps,kmod,e2fsprogs
vm_packages+=,conntrack,ethtool,iptables,nftables,socat,ipset,ipvsadm,nginx-light,libnginx-mod-stream # kha would install these, but the nodes have no repository
vm_root_offset=$((1 << 20))

# make_kernel FOLDER: linux and lib/modules, from Debian's source. Debian's own build cannot filter IPv4 packets, which Services need.
make_kernel() {
    local source
    need_lists sid
    source=$(private_apt sid apt-cache depends linux-source | awk '$1 == "Depends:" { print $2 }')
    need_part sid "$source"
    mkdir -p "$1/work/linux"
    tar -C "$1/work/linux" --strip-components 1 -xf "$(part sid "$source")/usr/src/$source.tar.xz"
    cp "$lab_home/files/kernel.config" "$1/work/linux/kernel/configs/lab.config"
    over_base "$1/work" fill_kernel
    mv "$1"/work/linux/out/* "$1"
    rm -rf "$1/work"
}

fill_kernel() {
    local make=(make -s -C /linux ARCH=um "-j$(nproc)")
    apt_in make gcc libc6-dev flex bison bc perl "$1"
    in_root "$1" "${make[@]}" defconfig lab.config
    in_root "$1" "${make[@]}"
    in_root "$1" "${make[@]}" INSTALL_MOD_PATH=out modules_install
    cp "$1/linux/vmlinux" "$1/linux/out/linux"
}

# make_vm FOLDER: disk.img.
make_vm() {
    local root=$1/root swap=5a5a5a5a-0000-4000-8000-000000000002
    bootstrap trixie "$vm_packages" "$root"
    printf '[Match]\nOriginalName=vec0\n\n[Link]\nName=eth0\n' >"$root/etc/systemd/network/10-eth0.link"
    ln -sf ../run/systemd/resolve/stub-resolv.conf "$root/etc/resolv.conf"
    echo "# The lab's nodes have no way to the Internet." >"$root/etc/apt/sources.list"
    printf '/dev/ubda1 / ext4 errors=remount-ro 0 1\nUUID=%s none swap sw 0 0\n' $swap >"$root/etc/fstab"
    in_root "$root" systemctl --root=/ enable systemd-networkd.service
    in_root "$root" systemctl --root=/ disable nginx.service
    in_root "$root" systemctl --root=/ mask apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer fstrim.timer

    truncate -s 21G "$1/disk.img"
    printf 'label: gpt\nstart=1MiB, size=20GiB, type=linux\nsize=256MiB, type=swap\n' | sfdisk -q "$1/disk.img"
    mkfs.ext4 -q -E offset=$vm_root_offset,lazy_itable_init=0,lazy_journal_init=1 -d "$root" "$1/disk.img" 20G
    truncate -s 256M "$1/swap.img"; chmod 600 "$1/swap.img"; mkswap -q -U $swap "$1/swap.img"
    dd if="$1/swap.img" of="$1/disk.img" bs=1M seek=$((20 * 1024 + 1)) count=1 conv=notrunc status=none
    rm -rf --one-file-system "$root" "$1/swap.img"
}

# vm_make NODE: a copy of that disk with the node's identity. The public host keys stay in the node's folder.
vm_make() {
    local root; root=$(node_root "$1")
    mkdir -p "$root"; unmount "$root"
    cp --sparse=always "$(layer vm)/disk.img" "$(disk_file "$1")"
    mount -o loop,offset=$vm_root_offset "$(disk_file "$1")" "$root"
    node_identity "$1"
    cp -a "$(layer kernel)/lib/modules" "$root/usr/lib/"
    echo security=apparmor >"$(node_folder "$1")/kernel-options"
    echo "DNS=$(numbered 1)" >>"$root/etc/systemd/network/10-eth0.network"
    # The kubelet does not start without a clock speed, which this kernel does not state.
    printf 'processor\t: %s\ncpu MHz\t\t: 2000.000\nphysical id\t: 0\ncore id\t\t: %s\n\n' 0 0 1 1 >"$root/etc/cpuinfo"
    echo '/etc/cpuinfo /proc/cpuinfo none bind 0 0' >>"$root/etc/fstab"
    tar -C "$root" -cf "$root.tar" etc/ssh/ssh_host_{ed25519,ecdsa,rsa}_key.pub
    umount "$root"
    tar -C "$root" -xf "$root.tar"; rm "$root.tar"
}

# vm_run NODE: until it is switched off, or succeeds when it restarts. What the guest has not written is lost with its process.
# For a restart the kernel executes its argv[0], so that is a program that does nothing.
vm_run() {
    # A raw socket on a veth pair, because with two CPUs the guest's driver crashes on a tap device.
    inside ip link add "$(cable "$1")" type veth peer name "vm-$1"
    inside ip link set "vm-$1" arp off addrgenmode none up
    plug "$1" # first, because the guest's driver hangs after a packet that its cable does not take
    # shellcheck disable=SC2016 # for the inner shell
    inside bash -c 'exec -a true "$0" "$@"' "$(layer kernel)/linux" \
        seccomp=on ncpus=2 mem=4G "uml_dir=$(node_folder "$1")" con=null con0=null,fd:1 ssl=null systemd.mask=getty.target quiet init_on_alloc=0 \
        "ubd0=$(disk_file "$1")" root=/dev/ubda1 ro "$(<"$(node_folder "$1")/kernel-options")" \
        "vec0:transport=raw,gro=1,ifname=vm-$1,mac=52:54:00:00:00:$(address "$1" 4 | awk -F. '{ printf "%02x", $4 }')" || return
    [[ $(grep -a 'reboot: ' "$(node_folder "$1")/console.log" | tail -n 1) = *Restarting* ]] # it ends with 0 in both cases
}

# vm_change NODE WHAT COMMAND..: switches it off, and runs COMMAND with the path of its mounted disk.
vm_change() {
    local root; root=$(node_folder "$1")/disk-at-rest
    ! node_runs "$1" || node_ssh "$1" sync
    node_crash "$1"
    mkdir -p "$root"
    mount -o loop,offset=$vm_root_offset "$(disk_file "$1")" "$root"
    # shellcheck disable=SC2064 # the variable is gone by then
    (trap "umount '$root'" EXIT; long "${@:2}" "$root")
}

# apt_in_vm PACKAGE.. ROOT
apt_in_vm() {
    rm -f "${*: -1}/etc/resolv.conf"
    lab_suite=trixie apt_in "$@"
    ln -sf ../run/systemd/resolve/stub-resolv.conf "${*: -1}/etc/resolv.conf"
}

# vm_selinux NODE: NetworkManager takes its link over, and SELinux is enforced in AppArmor's place, with Debian's policy.
vm_selinux() {
    is_vm "$1" || fail "$1 is a container, which shares the machine's kernel" "Make it a virtual machine: KHA_LAB_VMS=$1 $0 up --replace"
    vm_change "$1" "installing NetworkManager and SELinux" fill_selinux "$1"
    echo security=selinux >"$(node_folder "$1")/kernel-options"
    together node_boot "$1"
}

fill_selinux() { # NODE ROOT
    local root=$2
    apt_in_vm network-manager selinux-policy-default policycoreutils "$root"
    in_root "$root" systemctl --root=/ mask systemd-networkd.{service,socket} systemd-networkd-wait-online.service
    install -m 600 /dev/stdin "$root/etc/NetworkManager/system-connections/eth0.nmconnection" <<END
[connection]
id=eth0
type=ethernet
interface-name=eth0

[ipv4]
method=manual
address1=$(address "$1" 4)/24,$lab_gateway
dns=$(numbered 1)
END
    sed -i 's/^SELINUX=.*/SELINUX=enforcing/' "$root/etc/selinux/config"
    chroot "$root" setfiles -F -m /etc/selinux/default/contexts/files/file_contexts /
}
