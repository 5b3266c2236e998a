# Docker's repository for CentOS 8 gets no updates.
cluster: {kubernetes: 1.22.17, runtime: containerd, system: {update: true}}
given:
  w1:
    files:
      /etc/os-release: "ID=rocky\nID_LIKE=\"rhel centos fedora\"\nVERSION_ID=8.10\n"
      /etc/yum.repos.d/kha-docker.repo: |
        # Written by kha.
        [kha-docker]
        name=Docker
        baseurl=https://download.docker.com/linux/centos/8/$basearch/stable
        enabled=1
        gpgcheck=1
        gpgkey=https://download.docker.com/linux/centos/gpg
on: w1
expect:
  change: the definition asks for an update before anything else
  ops:
    - write /etc/yum.repos.d/kha-docker.repo 0644
    - "script update: install all updates with yum --exclude=containerd-2.*,containerd.io-2.*"
  contents:
    /etc/yum.repos.d/kha-docker.repo: [linux/rhel/8/]
