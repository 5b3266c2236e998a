# rpm has two versions, and dnf's update leaves them so.
use: yum
files:
  /var/lib/kha/installing: "\nbash-5.x86_64\nglibc-1.x86_64\n"
  /state/packages: "bash-5.x86_64\nglibc-1.x86_64\nglibc-2.x86_64\ngpg-pubkey-1-2\n"
answers:
  yum -y --setopt=exit_on_lock=0 --setopt=disable_excludes=all --setopt=skip_unavailable=1 reinstall glibc-2.x86_64: sed -i /glibc-1/d /state/packages
calls: [yum * clean all, yum * makecache, rpm -qa, yum * reinstall glibc-2.x86_64, yum -y --setopt=exit_on_lock=0 update, modprobe *]
after:
  /var/lib/kha/installing: null
  /state/packages: {has: glibc-2, lacks: glibc-1}
  /state/updated: ''
