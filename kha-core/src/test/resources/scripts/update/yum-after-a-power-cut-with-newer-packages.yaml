# The repositories no longer have the version that was being installed.
use: yum-after-a-power-cut
answers:
  yum * reinstall glibc-2.x86_64: exit 1
  yum * reinstall glibc-3.x86_64:
  yum -y --setopt=exit_on_lock=0 update: printf '%s\n' bash-5.x86_64 glibc-3.x86_64 >/state/packages
calls: [yum * clean all, yum * makecache, ..., yum -y --setopt=exit_on_lock=0 update, yum * reinstall glibc-3.x86_64, yum -y --setopt=exit_on_lock=0 update, modprobe *]
after:
  /var/lib/kha/installing: null
  /state/packages: "bash-5.x86_64\nglibc-3.x86_64"
