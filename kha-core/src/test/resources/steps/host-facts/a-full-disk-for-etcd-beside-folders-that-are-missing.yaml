given:
  m1:
    commands:
      df -Pk /var/lib/containerd /var/lib /var/lib/kubelet /var/lib/etcd:
        exit: 1
        out: "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda1 40000000 4000000 36000000 10% /\n/dev/sdb 2900000 2794528 105472 96% /srv/fast disk\n"
expect:
  refused: {where: m1, what: only 103 MiB are free on /srv/fast disk, remedy: at least 256 MiB}
