cluster: {system: {containerd: {root: /data/containerd}}}
given:
  m1: {commands: {"df -Pk /data/containerd /data *": "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb1 2900000 2592800 307200 90% /data\n"}}
expect:
  refused: {where: m1, what: "only 300 MiB are free on /data, but a new node needs 2048", remedy: 10 GiB}
