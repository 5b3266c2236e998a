arguments: [yum]
files:
  /boot/: ''
  /opt/: ''
  /var/lib/kha/: ''
  /state/packages: "bash-5.x86_64\n"
answers:
  rpm -qa: cat /state/packages
  yum clean all:
  yum -y update: touch /state/updated
  modprobe -nq br_netfilter:
  yum -y install kernel-modules-extra:
calls: [rpm -qa, yum -y update, modprobe -nq br_netfilter]
after: {/state/updated: ''}
