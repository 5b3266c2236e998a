command: [{constant: HostFiles.READ}]
files: {/sys/fs/cgroup/cgroup.controllers: memory, /etc/modprobe.d/a.conf: "blacklist overlay\n"}
output: ["/sys/fs/cgroup/cgroup.controllers:\n", "/etc/modprobe.d/a.conf:\n*/etc/modprobe.d/a.conf:blacklist overlay\n"]
