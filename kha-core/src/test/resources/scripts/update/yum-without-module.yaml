use: yum
answers:
  modprobe -nq br_netfilter: test -e /state/modules
  yum -y install kernel-modules-extra: touch /state/modules
calls: [rpm -qa, yum -y update, modprobe -nq br_netfilter, yum -y install kernel-modules-extra]
after: {/state/updated: '', /state/modules: ''}
again:
  calls: [rpm -qa, yum -y update, modprobe -nq br_netfilter]
