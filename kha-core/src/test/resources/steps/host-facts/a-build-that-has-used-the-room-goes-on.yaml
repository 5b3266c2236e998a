given:
  m1:
    files: {/var/lib/kha/cluster: "prod\n"}
    commands: {"df -Pk *": "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda1 2900000 2592800 307200 90% /\n"}
expect: satisfied
