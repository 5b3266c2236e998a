given:
  m1:
    commands:
      df -Pk *: |
        Filesystem 1024-blocks Used Available Capacity Mounted on
        /dev/vda1 9 1 9000000 1% /
        /dev/vdb1 9 1 204800 1% /var/lib
expect:
  refused: {where: m1, what: only 200 MiB are free on /var/lib, remedy: at least 256 MiB}
