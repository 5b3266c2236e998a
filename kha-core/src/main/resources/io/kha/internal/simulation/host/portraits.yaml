# Fresh machines with two processors, 4 GiB of memory and, unless said otherwise, a disk of 40 GiB.
# No portrait was taken from a running machine. "sources" names the public records that a part rests on, as repository and file or
# repository#issue. All that they do not cover is assumed, and "assumed" names what of that matters to kha.
#
#   like       the parts that come first; later texts replace earlier ones, and lists are joined
#   kernel     its release
#   settings   the kernel's settings beside the usual ones
#   modules    modules that are missing, each with the package that has it
#   disk       the root file system, in MiB
#   user       the default user of a cloud image
#   files      path to text; $NAME is the host's name, and $USER the user
#   links      path to target
#   services   those that are enabled and run
#   packages   those of the simulated repository that are installed
#   programs   those that are there, as far as a script might call them

parts:
  linux:
    assumed: The programs of bash, coreutils, util-linux, procps, iproute2, kmod, shadow, OpenSSH and systemd are there. The kernel keeps 190 MiB.
    files:
      /proc/meminfo: "MemTotal:        4000000 kB\n"
      /sys/devices/system/cpu/cpu0/online: "1\n"
      /sys/devices/system/cpu/cpu1/online: "1\n"
      /sys/fs/cgroup/cgroup.controllers: "cpuset cpu io memory hugetlb pids rdma misc\n"
    links: {/etc/os-release: ../usr/lib/os-release}
    packages: ca-certificates kmod openssl
    programs: >
      sh bash awk sed grep find xargs gzip cmp diff getent
      base64 basename cat chcon chgrp chmod chown chroot cksum comm cp cut date dd df dirname du env expr false head id install join ln ls
      mkdir mkfifo mktemp mv nice nohup nproc od paste printf readlink realpath rm rmdir seq sha256sum sleep sort split stat stdbuf sync
      tac tail tee test timeout touch tr true truncate uname uniq wc yes
      findmnt flock ionice logger lsblk mount mountpoint nsenter runuser setpriv setsid swapoff swapon umount unshare
      kill pgrep pkill ps sysctl ip ss bridge modprobe lsmod useradd groupadd hostname
      ssh sshd sftp ssh-keygen systemctl journalctl systemd-run systemd-socket-activate hostnamectl

  apt:
    packages: tar apparmor
    programs: perl apt apt-get apt-cache apt-mark apt-config dpkg dpkg-deb dpkg-query update-ca-certificates apparmor_parser

  resolved:
    services: systemd-resolved
    links: {/etc/resolv.conf: ../run/systemd/resolve/stub-resolv.conf}

  cloud-init:
    sources: ["canonical/cloud-init: cloudinit/config/cc_update_etc_hosts.py, cc_update_hostname.py, cc_mounts.py and cc_ssh.py, cloudinit/ssh_util.py, config/cloud.cfg.tmpl, templates/"]
    assumed: The user data sets manage_etc_hosts, which not every cloud does. The templates are shortened. The root file system has grown with the disk.
    disk: {size: 39600, free: 37400}
    services: cloud-init
    files:
      /etc/fstab: "LABEL=root / auto defaults 0 1\n"
      /root/.ssh/authorized_keys: |
        no-port-forwarding,no-agent-forwarding,no-X11-forwarding,command="echo 'Please login as the user \"$USER\" rather than the user \"root\".';echo;sleep 10;exit 142" ssh-ed25519 AAAA
      /etc/cloud/cloud.cfg.d/90-user-data.cfg: "hostname: $NAME\nmanage_etc_hosts: true\n"
      /etc/cloud/templates/hosts.debian.tmpl: |
        ## template:jinja
        # 'manage_etc_hosts' is on: make changes in /etc/cloud/templates/hosts.debian.tmpl
        127.0.1.1 {{fqdn}} {{hostname}}
        127.0.0.1 localhost
      /etc/cloud/templates/hosts.redhat.tmpl: |
        ## template:jinja
        # 'manage_etc_hosts' is on: make changes in /etc/cloud/templates/hosts.redhat.tmpl
        127.0.0.1 {{fqdn}} {{hostname}}
        127.0.0.1 localhost.localdomain localhost
        ::1 {{fqdn}} {{hostname}}

  ubuntu:
    assumed: The packages are those of ubuntu-server. The unit of ufw runs, but ufw is not turned on.
    services: ufw
    packages: curl ethtool iptables nftables gnupg
    programs: curl gpg cpio nft ufw
    files:
      /etc/ufw/ufw.conf: "ENABLED=no\nLOGLEVEL=low\n"
      /etc/ufw/sysctl.conf: "#net/ipv4/ip_forward=1\nnet/ipv4/conf/all/accept_redirects=0\n"
  ubuntu-installer:
    assumed: Ubuntu Server with its guided LVM, which gives the root file system half of the disk, and a swap file.
    disk: {size: 19000, free: 11200}
    files: {/etc/fstab: "/dev/ubuntu-vg/ubuntu-lv / ext4 defaults 0 1\n/swap.img\tnone\tswap\tsw\t0\t0\n"}
  ubuntu-cloud:
    user: ubuntu
    files: {/etc/cloud/cloud.cfg: "system_info: {distro: ubuntu}\n"}
  ubuntu-22.04:
    assumed: The release of the kernel.
    kernel: 5.15.0-160-generic
    services: systemd-timesyncd
    files: {/usr/lib/os-release: "PRETTY_NAME=\"Ubuntu 22.04.5 LTS\"\nID=ubuntu\nID_LIKE=debian\nVERSION_ID=\"22.04\"\nVERSION_CODENAME=jammy\n"}
  ubuntu-24.04:
    assumed: The release of the kernel, and AppArmor's setting.
    kernel: 6.8.0-85-generic
    services: systemd-timesyncd
    settings: {kernel.apparmor_restrict_unprivileged_unconfined: 0}
    files:
      /usr/lib/os-release: "PRETTY_NAME=\"Ubuntu 24.04.3 LTS\"\nID=ubuntu\nID_LIKE=debian\nVERSION_ID=\"24.04\"\nVERSION_CODENAME=noble\n"
      /proc/sys/kernel/apparmor_restrict_unprivileged_unconfined: "0\n"
  ubuntu-26.04:
    sources: ["containerd/containerd#14485, for the kernel and AppArmor's setting"]
    assumed: chrony keeps the time. The programs of coreutils are those of uutils, which is not modelled.
    kernel: 7.0.0-42-generic
    services: chrony
    settings: {kernel.apparmor_restrict_unprivileged_unconfined: 1}
    files:
      /usr/lib/os-release: "PRETTY_NAME=\"Ubuntu 26.04.1 LTS\"\nID=ubuntu\nID_LIKE=debian\nVERSION_ID=\"26.04\"\nVERSION_CODENAME=resolute\n"
      /proc/sys/kernel/apparmor_restrict_unprivileged_unconfined: "1\n"

  debian-installer:
    sources: ["systemd/systemd: src/gpt-auto-generator/gpt-auto-generator.c, for the swap partition"]
    assumed: Guided partitioning with UEFI, and the tasks "SSH server" and "standard system utilities", which have neither curl nor iptables.
    disk: {size: 38500, free: 34900}
    services: systemd-timesyncd
    packages: nftables
    programs: cpio nft
    links: {/dev/disk/by-designator/swap: /dev/vda3}
    files:
      /etc/fstab: |
        UUID=0a1b2c3d-0000-4000-8000-000000000002 / ext4 errors=remount-ro 0 1
        # swap was on /dev/vda3 during installation
        UUID=0a1b2c3d-0000-4000-8000-000000000003 none swap sw 0 0
  debian-cloud:
    assumed: The image "genericcloud", with systemd-resolved, curl, ethtool, iptables and socat.
    services: systemd-timesyncd
    packages: curl ethtool iptables socat
    programs: cpio
    user: debian
    files: {/etc/cloud/cloud.cfg: "system_info: {distro: debian}\n"}
  debian-12:
    kernel: 6.1.0-40-amd64
    files: {/usr/lib/os-release: "PRETTY_NAME=\"Debian GNU/Linux 12 (bookworm)\"\nID=debian\nVERSION_ID=\"12\"\nVERSION_CODENAME=bookworm\n"}
  debian-13:
    kernel: 6.12.48+deb13-amd64
    files: {/usr/lib/os-release: "PRETTY_NAME=\"Debian GNU/Linux 13 (trixie)\"\nID=debian\nVERSION_ID=\"13\"\nVERSION_CODENAME=trixie\n"}

  rpm:
    packages: curl ethtool chrony
    services: chronyd
    programs: python3 dnf yum rpm rpm2cpio cpio matchpathcon restorecon setenforce setsebool update-ca-trust
    files:
      /etc/hosts: "127.0.0.1   localhost localhost.localdomain\n::1         localhost localhost.localdomain\n"
      /sys/fs/selinux/enforce: "1"
      /sys/fs/selinux/booleans/httpd_can_network_connect: "0 0"
      /sys/fs/selinux/booleans/httpd_setrlimit: "0 0"
  rocky:
    sources: ["salatielaizza/enterprise-rhel-lab: comparison/matrix.generated.md, for SELinux, cgroups and the kernels' versions"]
    services: NetworkManager
    programs: nmcli
    files: {/etc/selinux/config: "SELINUX=enforcing\nSELINUXTYPE=targeted\n"}
  rocky-installer:
    sources: ["kubernetes-sigs/kubespray#9183: no tar", "rhkdump/kdump-utils: kdump-lib.sh, for the crash kernel"]
    assumed: '"Minimal Install" with automatic partitioning, which puts swap on LVM. firewalld and kdump are on.'
    disk: {size: 35000, free: 33200}
    services: firewalld kdump
    packages: iptables nftables
    programs: firewall-cmd firewall-offline-cmd nft
    files:
      /etc/fstab: "/dev/mapper/rl-root / xfs defaults 0 0\n/dev/mapper/rl-swap none swap defaults 0 0\n"
      /etc/firewalld/zones/public.xml: "<service name=\"ssh\"/>\n"
      /proc/meminfo: "MemTotal:        3737856 kB\n"
      /sys/kernel/kexec_crash_size: "268435456\n"
  rocky-cloud:
    sources: ["rocky-linux/kickstarts: Rocky-9-GenericCloud-Base.ks and Rocky-10-GenericCloud-Base.ks: tar, and neither swap, firewalld nor kdump"]
    packages: tar
    user: rocky
    files: {/etc/cloud/cloud.cfg: "system_info: {distro: rocky}\n"}
  rocky-9:
    kernel: 5.14.0-611.5.1.el9_7.x86_64
    programs: gpg
    files: {/usr/lib/os-release: "PRETTY_NAME=\"Rocky Linux 9.7\"\nID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\nVERSION_ID=\"9.7\"\n"}
  rocky-10:
    assumed: There is no gpg, as in the release's container images (rpm-software-management/ci-dnf-stack#1721).
    kernel: 6.12.0-124.8.1.el10_1.x86_64
    files: {/usr/lib/os-release: "PRETTY_NAME=\"Rocky Linux 10.1\"\nID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\nVERSION_ID=\"10.1\"\n"}

portraits:
  debian-13-installer: {like: linux apt debian-13 debian-installer}
  debian-13-cloud: {like: linux apt resolved cloud-init debian-13 debian-cloud}
  debian-12-installer: {like: linux apt debian-12 debian-installer}
  debian-12-cloud: {like: linux apt resolved cloud-init debian-12 debian-cloud}
  ubuntu-26.04-installer:
    like: linux apt resolved ubuntu ubuntu-26.04 ubuntu-installer
    assumed: A crash kernel of 320 MiB, which boot logs of this kernel show for machines with 2 to 4 GiB.
    files: {/proc/meminfo: "MemTotal:        3672320 kB\n", /sys/kernel/kexec_crash_size: "335544320\n"}
  ubuntu-26.04-cloud: {like: linux apt resolved cloud-init ubuntu ubuntu-26.04 ubuntu-cloud}
  ubuntu-24.04-installer: {like: linux apt resolved ubuntu ubuntu-24.04 ubuntu-installer}
  ubuntu-24.04-cloud: {like: linux apt resolved cloud-init ubuntu ubuntu-24.04 ubuntu-cloud}
  ubuntu-22.04-installer: {like: linux apt resolved ubuntu ubuntu-22.04 ubuntu-installer}
  ubuntu-22.04-cloud: {like: linux apt resolved cloud-init ubuntu ubuntu-22.04 ubuntu-cloud}
  rocky-10-installer: {like: linux rpm rocky rocky-10 rocky-installer}
  rocky-10-cloud:
    like: linux rpm cloud-init rocky rocky-10 rocky-cloud
    sources: ["kubernetes/kops#18724, for the module"]
    modules: {br_netfilter: kernel-modules-extra}
  rocky-9-installer: {like: linux rpm rocky rocky-9 rocky-installer}
  rocky-9-cloud: {like: linux rpm cloud-init rocky rocky-9 rocky-cloud}
  amazon-2023-cloud:
    like: linux rpm resolved cloud-init
    sources: ["awslabs/amazon-eks-ami#1696, for SELinux", "aws/elastic-beanstalk-roadmap#293, for zram and the disk of 8 GiB"]
    assumed: The standard image, which has no installer. Only machines with up to 800 MiB get swap on zram. There is no iptables.
    user: ec2-user
    kernel: 6.1.155-176.282.amzn2023.x86_64
    disk: {size: 8100, free: 6500}
    packages: tar policycoreutils-python-utils
    programs: gpg
    files:
      /usr/lib/os-release: "PRETTY_NAME=\"Amazon Linux 2023\"\nID=\"amzn\"\nID_LIKE=\"fedora\"\nVERSION_ID=\"2023\"\n"
      /etc/cloud/cloud.cfg: "system_info: {distro: amazon}\n"
      /etc/selinux/config: "SELINUX=permissive\nSELINUXTYPE=targeted\n"
      /usr/lib/systemd/zram-generator.conf: "[zram0]\nhost-memory-limit=800\n"
