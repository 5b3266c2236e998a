# shellcheck shell=bash
# A node's disk: an ext4 file system in a file, so that a power cut can lose what the node has not synced, and nothing of other nodes.

disk_size=40G # the file is sparse

disk_file() { echo "$(node_folder "$1")/disk.img"; }
disk_folder() { echo "$(node_folder "$1")/disk"; }

disk_mount() {
    local file folder device status=0; file=$(disk_file "$1"); folder=$(disk_folder "$1")
    mkdir -p "$folder"
    if mountpoint -q "$folder"; then return; fi
    if [ ! -e "$file" ]; then
        rm -f "$file.new"; truncate -s $disk_size "$file.new"
        mkfs.ext4 -q -m 0 -E lazy_journal_init=1 "$file.new"
        mv "$file.new" "$file"
    fi
    # A new device each time: `mount -o loop` would take up one whose file system was shut down, if a process still holds that.
    device=$(losetup --find --show "$file") || fail "$1 gets no loop device for its disk" "The lab needs /dev/loop-control."
    mount -t ext4 -o noinit_itable "$device" "$folder" || status=$?
    losetup --detach "$device" # takes effect at the unmount
    [ $status = 0 ] || fail "the disk of $1 cannot be mounted" "Start afresh: $0 down, then $0 up"
}

disk_flush() { sync -f "$(disk_folder "$1")"; }

# disk_cut NODE: from now on nothing reaches the disk, not even the journal. That is the ioctl EXT4_IOC_SHUTDOWN with NOLOGFLUSH.
# It would stop any file system, so it goes only to the root (inode 2) of one on a loop device (major number 7).
# Then the device shrinks to one sector (LOOP_GET_STATUS64, LOOP_SET_STATUS64). A process can hold the stopped file system beyond the
# next mount, and its late unmount would write old blocks over the new ones.
disk_cut() {
    mountpoint -q "$(disk_folder "$1")" || return 0
    perl -e 'open my $folder, "<", $ARGV[0] or die "$ARGV[0]: $!\n";
        my ($device, $inode) = stat $folder;
        ($device >> 8 & 0xfff) == 7 && $inode == 2 or die "$ARGV[0] is no disk of a node\n";
        ioctl $folder, 0x8004587d, my $flags = pack "L", 2 or die "$ARGV[0]: $!\n";
        open my $loop, "<", $ARGV[1] or die "$ARGV[1]: $!\n";
        ioctl $loop, 0x4c05, my $status = "\0" x 232 or die "$ARGV[1]: $!\n";
        substr($status, 32, 8) = pack "Q", 512;
        ioctl $loop, 0x4c04, $status or die "$ARGV[1]: $!\n"' "$(disk_folder "$1")" "$(findmnt -no SOURCE "$(disk_folder "$1")" | tail -n 1)"
}

unmount() { while mountpoint -q "$1"; do umount "$1" 2>/dev/null || umount -l "$1"; done; }
