arguments: [yum]
files:
  /boot/: ''
  /opt/: ''
  /var/lib/kha/: ''
  /state/packages: "bash-5.x86_64\n"
answers:
  yum -y --setopt=exit_on_lock=0 *--setopt=*.metadata_expire=0 makecache:
  rpm -qa: cat /state/packages
  yum * clean all:
  yum -y --setopt=exit_on_lock=0 update: touch /state/updated
  modprobe -nq br_netfilter:
  yum -y --setopt=exit_on_lock=0 install kernel-modules-extra:
calls: [yum * makecache, rpm -qa, yum -y --setopt=exit_on_lock=0 update, modprobe -nq br_netfilter]
after: {/state/updated: ''}
