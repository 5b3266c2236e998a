# shellcheck shell=bash
# A node with a kernel of its own: Debian 13 under qemu, with a disk as the installer leaves it on a machine with UEFI.

is_vm() { [[ ,$lab_vms, = *,$1,* ]]; }

vm_packages=systemd,systemd-sysv,systemd-resolved,udev,dbus,libpam-systemd,apparmor,openssh-server,sudo,ca-certificates,curl,iproute2,procps,kmod,zstd,e2fsprogs
vm_packages+=,conntrack,ethtool,iptables,nftables,socat,ipset,ipvsadm # kha would install these, but the nodes have no repository
vm_root_offset=$((1 << 20))

# make_vm FOLDER: disk.img, vmlinuz and initrd.img.
make_vm() {
    local root=$1/root swap=5a5a5a5a-0000-4000-8000-000000000002
    bootstrap trixie "$vm_packages" "$root"
    mkdir -p "$root/etc/initramfs-tools/conf.d"
    printf 'MODULES=list\nRESUME=none\nCOMPRESSLEVEL=1\n' >"$root/etc/initramfs-tools/conf.d/lab"
    echo virtio_blk >"$root/etc/initramfs-tools/modules"
    apt_in_vm -o Dpkg::Options::=--force-confold initramfs-tools linux-image-cloud-amd64 "$root"
    echo "# The lab's nodes have no way to the Internet." >"$root/etc/apt/sources.list"
    printf '/dev/vda1 / ext4 errors=remount-ro 0 1\nUUID=%s none swap sw 0 0\n' $swap >"$root/etc/fstab"
    in_root "$root" systemctl --root=/ enable systemd-networkd.service
    in_root "$root" systemctl --root=/ mask apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer fstrim.timer
    cp "$root"/boot/vmlinuz-* "$1/vmlinuz"; cp "$root"/boot/initrd.img-* "$1/initrd.img"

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
    : >"$(node_folder "$1")/kernel-options"
    echo "DNS=$(numbered 1)" >>"$root/etc/systemd/network/10-eth0.network"
    tar -C "$root" -cf "$root.tar" etc/ssh/ssh_host_{ed25519,ecdsa,rsa}_key.pub
    umount "$root"
    tar -C "$root" -xf "$root.tar"; rm "$root.tar"
}

# vm_run NODE: until it is switched off, or succeeds when it restarts. What the guest has not written is lost with qemu, so the machine need not flush the file.
vm_run() {
    local machine=(-accel 'tcg,thread=multi,tb-size=1024' -cpu 'qemu64,-cx16') # with qemu 7.2, cmpxchg16b can corrupt the flags, and the guest panics
    [ ! -w /dev/kvm ] || machine=(-accel kvm -cpu host)
    inside qemu-system-x86_64 -nodefaults -display none -no-reboot -machine q35 "${machine[@]}" -smp 2 -m 6144 -serial stdio \
        -kernel "$(layer vm)/vmlinuz" -initrd "$(layer vm)/initrd.img" \
        -append 'root=/dev/vda1 ro console=ttyS0 quiet net.ifnames=0 mitigations=off no_timer_check tsc=reliable init_on_alloc=0'" $(cat "$(node_folder "$1")/kernel-options")" \
        -drive "file=$(disk_file "$1"),format=raw,if=virtio,cache=unsafe" -device virtio-rng-pci \
        -netdev "tap,id=lab,ifname=$(cable "$1"),script=no,downscript=no" \
        -device "virtio-net-pci,netdev=lab,mac=52:54:00:00:00:$(address "$1" 4 | awk -F. '{ printf "%02x", $4 }'),romfile=" || return
    [[ $(grep -a 'reboot: ' "$(node_folder "$1")/console.log" | tail -n 1) = *Restarting* ]] # qemu ends with 0 in both cases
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
