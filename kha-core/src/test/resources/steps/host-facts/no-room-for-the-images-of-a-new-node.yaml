given:
  m1: {commands: {"df -Pk *": "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda1 2900000 2592800 307200 90% /\n"}}
expect:
  refused: {where: m1, what: "only 300 MiB are free on /, but a new node needs 2048", remedy: 10 GiB}
