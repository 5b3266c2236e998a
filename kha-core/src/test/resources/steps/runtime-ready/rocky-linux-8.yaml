given:
  w1: {files: {/etc/os-release: "NAME=\"Rocky Linux\"\nVERSION_ID=\"8.10\"\nID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n"}}
on: w1
expect:
  change: the runtime is not installed
  ops:
    - write /etc/containerd/config.toml 0644
    - write /etc/yum.repos.d/kha-docker.repo 0644
    - dnf install ca-certificates containerd.io
    - "systemd: enable containerd.service"
    - "systemd: start containerd.service"
  contents:
    /etc/yum.repos.d/kha-docker.repo:
      - baseurl=https://download.docker.com/linux/rhel/8/$basearch/stable
      - gpgkey=https://download.docker.com/linux/rhel/gpg
