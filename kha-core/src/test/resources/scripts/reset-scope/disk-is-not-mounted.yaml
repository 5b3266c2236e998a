use: nothing-in-the-way
files:
  /etc/fstab: "# /dev/vdc /var/lib ext4\n/dev/vdb /var/lib/etcd ext4\n"
start: umount /var/lib/etcd
output: "absent /var/lib/etcd\nunmounted /var/lib/etcd\n"
